/** A row for each worker, on a scale of how long its call has taken. */
import { textWidth } from '../../frame/figure/shape.ts';
import { seconds } from '../../frame/stage/pen.ts';
import { baseline, drawTag, inset, type Scene, writeFitting } from '../../frame/stage/scene.ts';
import {
  type WorkerActivity,
  countWorkers,
  isDuring,
  rowAt,
  type StageWorkerPool,
  tasksAt,
  type WorkerRow,
} from './data.ts';
import { type Panel, panelOf, rowHeight, rowY } from './layout.ts';

/** The same in every run. A longer call runs to the edge. */
const scaleMs = 3200;
/** A timer on a real machine fires a little late. */
const graceMs = 100;

const tones: Record<WorkerActivity, string> = { works: 'holds', waits: 'calls', 'backs off': 'waits' };

function xOf({ body, isSmall }: Panel, ms: number): number {
  const gutter = isSmall ? 9 : 18;
  return body.x + gutter + Math.min(1, ms / scaleMs) * (body.width - gutter);
}

export function drawWorkers(scene: Scene, pool: StageWorkerPool): void {
  const { pen, now } = scene;
  const panel = panelOf(scene, pool, 'workers');
  pen.rect('lit', inset(panel.frame, 0.75), 10);
  const rows = pool.workers.map((worker) => rowAt(worker, now.atMs));
  for (const [index, row] of rows.entries()) if (row) drawCall(scene, pool, panel, row, rowY(panel, pool, index));
  drawTimers(scene, pool, panel);
  for (const [index, row] of rows.entries()) drawStatus(scene, pool, panel, row, index);
  drawHeading(scene, pool, panel, rows.filter(Boolean).length);
  drawLegend(scene, pool, panel);
}

/** A call that has returned stays, paler, while its worker works or sleeps. */
function drawCall(
  { pen }: Scene,
  pool: StageWorkerPool,
  panel: Panel,
  { activity, tookMs }: WorkerRow,
  y: number,
): void {
  const height = Math.min(rowHeight(panel, pool) * 0.7, 18);
  const bar = (look: string, fromMs: number, toMs: number): void =>
    pen.bar(look, xOf(panel, fromMs), y - height / 2, xOf(panel, toMs) - xOf(panel, fromMs), height);
  if (activity === 'works') return bar('light holds', 0, tookMs);
  if (activity === 'backs off') {
    bar('light done', 0, tookMs);
    return bar('light waits', tookMs, scaleMs);
  }
  const isLate = tookMs > pool.deadlineMs + graceMs;
  bar('fill calls', 0, isLate ? pool.deadlineMs : tookMs);
  if (isLate) bar('fill harm', pool.deadlineMs, tookMs);
}

/** The worker's dot, a diamond where its call failed, and words if the row is tall enough. */
function drawStatus(
  scene: Scene,
  pool: StageWorkerPool,
  panel: Panel,
  row: WorkerRow | undefined,
  index: number,
): void {
  const { pen, now } = scene;
  const y = rowY(panel, pool, index);
  const height = rowHeight(panel, pool);
  const radius = Math.min(height * 0.4, panel.isSmall ? 3.5 : 6);
  const isCutOff = pool.workers[index]!.disconnected.some((interval) => isDuring(interval, now.atMs));
  if (row || isCutOff) {
    const look = isCutOff ? 'hollow doubtful' : `fill ${tones[row!.activity]}`;
    pen.dot(look, [panel.body.x + radius, y], radius);
  }
  if (row?.activity === 'backs off') pen.diamond('fill harm', [xOf(panel, row.tookMs), y], radius * 0.9);
  if (height >= 17) drawWords(scene, panel, y, row, isCutOff);
}

function drawWords(scene: Scene, panel: Panel, y: number, row: WorkerRow | undefined, isCutOff: boolean): void {
  const right = xOf(panel, scaleMs) - 10;
  const write = (look: string, text: string): void => scene.pen.text(look, [right, y], text, 13, 'end');
  if (!row) return write('doubtful', isCutOff ? 'disconnected' : '');
  const took = seconds(row.tookMs);
  if (row.activity === 'works') write('holds', panel.isSmall ? 'working' : `answered in ${took}, working`);
  else if (row.activity === 'backs off') {
    if (row.tookMs > scaleMs) write('ink', `failed after ${took}`);
    else if (row.tookMs < scaleMs / 2) write('ink', 'backs off');
  } else if (row.tookMs > scaleMs) {
    const why = isCutOff && !panel.isSmall ? 'no connection, ' : '';
    drawTag(scene, `${why}waits ${took}`, 'harm', [right, y, 'end']);
  }
}

/** A timer that ends a call is a solid line. The deadline doesn't, and is dashed. */
function drawTimers(scene: Scene, { deadlineMs, timeoutMs, hangUpMs }: StageWorkerPool, panel: Panel): void {
  const { pen } = scene;
  const { body, subheadingY, isSmall } = panel;
  const line = (look: string, ms: number): void =>
    pen.line(look, [xOf(panel, ms), body.y - 3], [xOf(panel, ms), body.y + body.height]);
  pen.layer();
  if (timeoutMs === undefined) line('dashed ink', deadlineMs);
  else line('line thick ink', timeoutMs);
  if (hangUpMs < scaleMs) line('line doubtful', hangUpMs);

  const name = timeoutMs === undefined ? 'deadline' : 'timeout';
  const limit = scene.plan.isTight ? name : `${name} ${seconds(timeoutMs ?? deadlineMs)}`;
  const size = isSmall ? 13 : 14;
  const width = textWidth(limit, size, true);
  const left = Math.max(body.x, Math.min(xOf(panel, timeoutMs ?? deadlineMs) - width / 2, body.x + body.width - width));
  pen.text('strong ink', [left, subheadingY], limit, size, 'start');

  const right = body.x + body.width;
  const after = `${seconds(hangUpMs)}${hangUpMs < scaleMs ? '' : ' →'}`;
  const texts = [`kazoo hangs up at ~${after}`, `hangs up ~${after}`, `hangs up${hangUpMs < scaleMs ? '' : ' →'}`];
  const lettering = { look: 'doubtful', size: 13, width: right - left - width - 4 };
  writeFitting(scene, texts, [right, baseline(subheadingY, 13), 'end'], lettering);
}

function drawHeading(
  { pen, now }: Scene,
  pool: StageWorkerPool,
  { body, headingY, isSmall }: Panel,
  started: number,
): void {
  const name = started > 1 ? `${started} workers` : 'Workers';
  pen.text('strong ink', [body.x, headingY], name, isSmall ? 13 : 17, 'start');
  const tasks = tasksAt(pool, now.atMs);
  pen.text(
    'holds',
    [body.x + body.width, headingY],
    `${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
    isSmall ? 13 : 15,
    'end',
  );
}

function drawLegend({ pen, now, plan }: Scene, pool: StageWorkerPool, { body, footY, isSmall }: Panel): void {
  const words: Record<WorkerActivity, string> = { works: 'working', waits: 'waiting', 'backs off': 'backing off' };
  const shown: WorkerActivity[] = body.width < 300 ? ['waits', 'backs off'] : ['works', 'waits', 'backs off'];
  const size = isSmall ? 13 : 15;
  for (const [place, activity] of shown.entries()) {
    const count = countWorkers(pool, activity, now.atMs);
    const word = plan.isTight && activity === 'backs off' ? 'back off' : words[activity];
    const x = body.x + (place * body.width) / shown.length;
    const look = activity === 'backs off' ? `strong ${tones[activity]}` : tones[activity];
    pen.dot(`fill ${tones[activity]}`, [x + 4, footY[1]], 3.5);
    pen.text(look, [x + 11, footY[1]], `${count} ${word}`, size, 'start');
  }
}
