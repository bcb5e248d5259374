/** A row for each worker, on a scale of how long its call has taken. */
import { textWidth } from '../../../core/pictures/shapes/shape.ts';
import { seconds } from '../../../core/pictures/stage/paint/pen.ts';
import { baseline, inset, type Scene, writeFitting } from '../../../core/pictures/stage/paint/scene.ts';
import {
  type WorkerActivity,
  countWorkers,
  failuresAt,
  isLate,
  lateCallsAt,
  rowAt,
  type StageWorkerPool,
  tasksAt,
  type WorkerRow,
} from './data.ts';
import { type Panel, panelOf, rowHeight, rowY } from './layout.ts';

/** The same in every run. A longer call runs to the edge. */
const scaleMs = 3200;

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
  for (const [index, row] of rows.entries()) {
    const y = rowY(panel, pool, index);
    if (row) drawCall(scene, pool, panel, row, y);
    // A worker that has yet to join already has its row.
    else pen.line('wire', [panel.body.x, y], [xOf(panel, pool.deadlineMs), y]);
  }
  drawLimit(scene, pool, panel);
  drawHeading(scene, pool, panel, rows.filter(Boolean).length);
  drawLegend(scene, pool, panel);
}

/** A call that has returned stays, paler. A late one keeps its overdue part, and a failed one ends in a dotted line for the sleep. */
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
  const strength = activity === 'waits' ? 'fill' : 'light';
  const inTimeMs = isLate(pool, tookMs) ? pool.deadlineMs : tookMs;
  bar(`${strength} calls`, 0, inTimeMs);
  if (inTimeMs < tookMs) bar(`${strength} harm`, inTimeMs, tookMs);
  if (activity === 'backs off' && tookMs < scaleMs)
    pen.line('line dotted waits', [xOf(panel, tookMs), y], [xOf(panel, scaleMs), y]);
  const radius = Math.min(rowHeight(panel, pool) * 0.4, panel.isSmall ? 3.5 : 6);
  pen.dot(`fill ${tones[activity]}`, [panel.body.x + radius, y], radius);
}

/** A timeout ends a call, and is a solid line. The deadline doesn't, and is dashed. */
function drawLimit(scene: Scene, pool: StageWorkerPool, panel: Panel): void {
  const { pen, now } = scene;
  const { body, subheadingY, isSmall } = panel;
  const hasTimeout = pool.timeoutMs !== undefined;
  const limitMs = pool.timeoutMs ?? pool.deadlineMs;
  const x = xOf(panel, limitMs);
  pen.layer();
  pen.line(hasTimeout ? 'line thick ink' : 'dashed ink', [x, body.y - 3], [x, body.y + body.height]);

  const name = hasTimeout ? 'timeout' : 'deadline';
  const limit = scene.plan.isTight ? name : `${name} ${seconds(limitMs)}`;
  const size = isSmall ? 13 : 14;
  const width = textWidth(limit, size, true);
  const right = body.x + body.width;
  const left = Math.max(body.x, Math.min(x - width / 2, right - width));
  pen.text('strong ink', [left, subheadingY], limit, size, 'start');
  if (hasTimeout) return;
  const lettering = { look: 'strong harm', size, width: right - left - width - 10 };
  writeFitting(scene, missedDeadlineTexts(pool, now.atMs), [right, baseline(subheadingY, size), 'end'], lettering);
}

/** @returns how often the deadline was missed and how often it was checked, the longest wording first. */
function missedDeadlineTexts(pool: StageWorkerPool, atMs: number): string[] {
  const late = lateCallsAt(pool, atMs);
  if (late === 0) return [];
  const checks = failuresAt(pool, atMs);
  const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);
  const checked = checks === 0 ? 'never checked' : `checked ${times(checks)}`;
  return [`missed ${times(late)}, ${checked}`, checked, checks === 0 ? 'unchecked' : `${late} late`];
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
  // Backing off costs tasks.
  pen.text(
    failuresAt(pool, now.atMs) > 0 ? 'strong waits' : 'ink',
    [body.x + body.width, headingY],
    `${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
    isSmall ? 13 : 15,
    'end',
  );
}

function drawLegend({ pen, now }: Scene, pool: StageWorkerPool, { body, footY, isSmall }: Panel): void {
  const words: Record<WorkerActivity, string> = { works: 'working', waits: 'waiting', 'backs off': 'backing off' };
  const shown: WorkerActivity[] = body.width < 300 ? ['backs off'] : ['works', 'waits', 'backs off'];
  const size = isSmall ? 13 : 15;
  for (const [place, activity] of shown.entries()) {
    const count = countWorkers(pool, activity, now.atMs);
    const x = body.x + (place * body.width) / shown.length;
    const look = activity === 'backs off' ? `strong ${tones[activity]}` : tones[activity];
    pen.dot(`fill ${tones[activity]}`, [x + 4, footY[1]], 3.5);
    pen.text(look, [x + 11, footY[1]], `${count} ${words[activity]}`, size, 'start');
  }
}
