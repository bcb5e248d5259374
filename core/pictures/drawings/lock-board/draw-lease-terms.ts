/** Each side's countdown as a dial, and unrolled beside it as a bar. The grant's slope shows why one bar ends after the other. */
import type { Box } from '../../frame/figure/shape.ts';
import { cross, hatch, type Point } from '../../frame/figure/sheet.ts';
import { drawCard } from '../../frame/stage/draw-card.ts';
import { drawLock } from '../../frame/stage/draw-lock.ts';
import { drawPanel } from '../../frame/stage/draw-panel.ts';
import { markOf, mix } from '../../frame/stage/pen.ts';
import {
  arrowhead,
  baseline,
  boxesOfKind,
  clamp,
  type DrawBoxes,
  drawTag,
  frameOf,
  type Scene,
  tagWidth,
  writeFitting,
} from '../../frame/stage/scene.ts';
import { hasHappened, valueAt } from '../../frame/stage/track.ts';
import { type LeaseMessage, type LeaseTerm, type LeaseTerms, nameOf } from './data.ts';

/** The axis is this many terms long, and then scrolls. */
const shownTerms = 1.5;
/** A shorter delay or overlap is only the network's usual latency. */
const noticeableMs = 50;

interface Chart {
  board: LeaseTerms;
  area: Box;
  xOf: (atMs: number) => number;
  /** The room for each box's bars. */
  rows: Record<'server' | 'holder' | 'successor', Box>;
}

export function drawLeaseTerms(scene: Scene, board: LeaseTerms, drawBoxes: DrawBoxes): void {
  const { stage, pen, now } = scene;
  const chart = chartOf(scene, board);
  const { area, rows } = chart;
  const isKnown = ({ fromMs }: LeaseTerm) => fromMs <= now.atMs;
  drawBoxes(boxesOfKind(stage, 'panel'), drawPanel);
  drawBoxes(boxesOfKind(stage, 'card'), drawCard);
  if (stage.lock) drawLock(scene, stage.lock);
  for (const { y, height } of Object.values(rows))
    pen.line('wire dotted', [area.x, y + height / 2], [area.x + area.width, y + height / 2]);
  drawWait(scene, chart);
  for (const term of board.granted.filter(isKnown)) drawGranted(scene, chart, term);
  for (const term of board.counted.filter(isKnown)) drawCounted(scene, chart, term);
  drawOverstay(scene, chart);
  drawFreezes(scene, chart);
  drawMessages(scene, chart);
  drawWrites(scene, chart);
}

function chartOf(scene: Scene, board: LeaseTerms): Chart {
  const { isTight } = scene.plan;
  const store = frameOf(scene, board.store);
  const server = frameOf(scene, board.server);
  const margin = isTight ? 6 : 12;
  const x = server.x + server.width + margin;
  const area = { x, y: server.y, width: store.x - margin - x, height: store.height };
  const axisMs = shownTerms * board.termMs;
  const fromMs = Math.max(0, scene.now.atMs - axisMs);
  const height = isTight ? 20 : Math.min(36, store.height / 9);
  const rowOf = (id: string, level: number): Box => {
    const frame = frameOf(scene, id);
    return { ...area, y: frame.y + frame.height * level - height / 2, height };
  };
  return {
    board,
    area,
    xOf: (atMs) => x + area.width * clamp((atMs - fromMs) / axisMs, 0, 1),
    rows: {
      server: rowOf(board.server, 0.42),
      holder: rowOf(board.holder, 0.42),
      successor: rowOf(board.successor, 0.3),
    },
  };
}

function stretchOf({ xOf }: Chart, row: Box, fromMs: number, toMs: number): Box {
  return { ...row, x: xOf(fromMs), width: xOf(toMs) - xOf(fromMs) };
}

/** @returns when a term ends, as far as is known by now. */
function endOf({ now }: Scene, { dueMs, toMs }: LeaseTerm): number {
  const knownMs = valueAt(dueMs, now) ?? toMs;
  return toMs <= now.atMs ? Math.min(toMs, knownMs) : knownMs;
}

/** The whole term is outlined, and what has passed is filled. */
function drawTerm(scene: Scene, chart: Chart, term: LeaseTerm, row: Box): Box {
  const endMs = endOf(scene, term);
  const bar = stretchOf(chart, row, term.countedFromMs, endMs);
  scene.pen.rect('backdrop', bar, 4);
  scene.pen.rect('tint holds', stretchOf(chart, row, term.countedFromMs, Math.min(endMs, scene.now.atMs)), 4);
  scene.pen.rect('line holds', bar, 4);
  return bar;
}

function writeIn(scene: Scene, texts: readonly string[], { x, y, width, height }: Box, look = 'strong ink'): void {
  const size = scene.plan.sizes.text;
  const lettering = { look, size, width: width - 8 };
  writeFitting(scene, [...texts, ''], [x + width / 2, baseline(y + height / 2, size), 'middle'], lettering);
}

function firstDueMs({ dueMs, toMs }: LeaseTerm): number {
  return dueMs[0]?.[2] ?? toMs;
}

function isRenewed(scene: Scene, term: LeaseTerm): boolean {
  return endOf(scene, term) > firstDueMs(term);
}

/** @returns `10 s`, or `renewed` once it is longer than that. */
function lengthOf(scene: Scene, term: LeaseTerm): string {
  const length = tenths(firstDueMs(term) - term.countedFromMs);
  return isRenewed(scene, term) ? `${length}, renewed` : length;
}

function drawGranted(scene: Scene, chart: Chart, term: LeaseTerm): void {
  const bar = drawTerm(scene, chart, term, chart.rows.server);
  const whose = `${nameOf(scene, term.who)}’s`;
  const length = lengthOf(scene, term);
  writeIn(scene, term.who === chart.board.holder ? [`${whose} lease: ${length}`, `${whose} ${length}`] : [whose], bar);
}

function drawCounted(scene: Scene, chart: Chart, term: LeaseTerm): void {
  const { board, rows } = chart;
  if (term.who !== board.holder) return void drawTerm(scene, chart, term, rows.successor);
  drawTerm(scene, chart, term, rows.holder);
  const spent = stretchOf(chart, rows.holder, term.countedFromMs, term.fromMs);
  scene.pen.rect('ground calls', spent, 4);
  writeIn(scene, ['spent'], spent, 'strong calls');
  const since =
    term.countedFromMs < term.fromMs ? { text: 'asking', short: 'asking' } : { text: 'the answer', short: 'answer' };
  const length = lengthOf(scene, term);
  const label = isRenewed(scene, term) ? [length] : [`${length} from ${since.text}`, `from ${since.short}`, length];
  const freeze = board.freezes.find(({ fromMs }) => term.fromMs < fromMs && fromMs < scene.now.atMs);
  const endMs = Math.min(endOf(scene, term), expiryOf(scene, board) ?? Infinity, freeze?.fromMs ?? Infinity);
  writeIn(scene, label, stretchOf(chart, rows.holder, term.fromMs, endMs));
}

/** @returns when the server ended the holder's lease, if it has by now. */
function expiryOf({ now }: Scene, { granted, holder }: LeaseTerms): number | undefined {
  return granted.find(({ who, toMs }) => who === holder && toMs <= now.atMs)?.toMs;
}

function drawWait(scene: Scene, chart: Chart): void {
  const { counted, successor, waitsFromMs } = chart.board;
  const toMs = Math.min(scene.now.atMs, counted.find(({ who }) => who === successor)?.fromMs ?? Infinity);
  const bar = stretchOf(chart, chart.rows.successor, waitsFromMs, toMs);
  scene.pen.rect('tint waits', bar, 4);
  writeIn(scene, ['waits'], bar, 'waits');
}

/** A line down from the end of the server's count, and how far from it the holder's ends. */
function drawOverstay(scene: Scene, chart: Chart): void {
  const { pen, now, plan } = scene;
  const { board, rows, xOf, area } = chart;
  const expiryMs = expiryOf(scene, board);
  const term = board.counted.find(({ who }) => who === board.holder);
  if (expiryMs === undefined || !term) return;
  const x = xOf(expiryMs);
  // Once it has scrolled out of view, its labels would seem to be about the successor's lease.
  if (x <= area.x) return;
  pen.line('dashed ink', [x, rows.server.y], [x, rows.successor.y]);
  pen.text('strong ink', [x, rows.server.y - 10], 'expired', plan.sizes.text);
  const endMs = endOf(scene, term);
  const overMs = endMs - expiryMs;
  // A holder that is frozen when its count runs out doesn't stop then.
  const isFrozen = board.freezes.some(({ fromMs, toMs }) => fromMs <= Math.min(endMs, now.atMs) && endMs < toMs);
  if (isFrozen || Math.abs(overMs) < noticeableMs) return;
  const isHarmed = board.writes.some((write) => write.fate === 'harmful' && hasHappened(write, now));
  const tone = overMs < 0 ? 'holds' : isHarmed ? 'harm' : 'waits';
  pen.rect(`fill ${tone}`, stretchOf(chart, rows.holder, expiryMs, expiryMs + overMs), 4);
  const amount = `${tenths(Math.abs(overMs))} ${overMs < 0 ? 'early' : 'late'}`;
  const text = plan.isTight ? amount : `stops ${amount}`;
  const left = Math.min(x + 4, area.x + area.width + 4 - tagWidth(text));
  drawTag(scene, text, tone, [left, rows.holder.y - 12]);
}

function drawFreezes(scene: Scene, chart: Chart): void {
  for (const { fromMs, toMs } of chart.board.freezes.filter(({ fromMs }) => fromMs < scene.now.atMs)) {
    const bar = stretchOf(chart, chart.rows.holder, fromMs, Math.min(toMs, scene.now.atMs));
    scene.pen.rect('paper', bar, 4);
    hatch(scene, 'frost', bar);
    writeIn(scene, ['frozen'], bar);
  }
}

/** Only the messages up to the end of the lease decide anything. */
function drawMessages(scene: Scene, chart: Chart): void {
  const { board, xOf, area } = chart;
  const untilMs = expiryOf(scene, board) ?? scene.now.atMs;
  const sent = board.messages.filter(({ sentMs }) => sentMs <= untilMs && xOf(sentMs) > area.x);
  const lost = sent.filter(({ arrivedMs }) => arrivedMs === undefined);
  for (const message of sent) {
    if (lost.includes(message)) drawLost(scene, chart, message, lost.length === 1);
    else drawArrived(scene, chart, message);
  }
}

function endsOf({ rows, xOf }: Chart, { kind, sentMs, arrivedMs = sentMs }: LeaseMessage): [Point, Point] {
  const top = rows.server.y + rows.server.height + 1;
  const bottom = rows.holder.y - 1;
  return [
    [xOf(sentMs), kind === 'grant' ? top : bottom],
    [xOf(arrivedMs), kind === 'grant' ? bottom : top],
  ];
}

function drawLost(scene: Scene, chart: Chart, message: LeaseMessage, hasRoom: boolean): void {
  const { pen, plan } = scene;
  const [from, to] = endsOf(chart, message);
  const [x, y] = mix(from, to, 0.2);
  pen.line('line calls', from, [x, y]);
  cross(scene, 'line thick round ink', [x, y], 5);
  pen.text('ink', [x, y - 14], hasRoom && !plan.isTight ? `${message.kind} lost` : 'lost');
}

/** A slow message is drawn as far as it has come, with the time that it has taken. */
function drawArrived(scene: Scene, chart: Chart, message: LeaseMessage): void {
  const { pen, now, plan } = scene;
  const { kind, sentMs, arrivedMs = sentMs } = message;
  const [from, to] = endsOf(chart, message);
  if (arrivedMs - sentMs < noticeableMs) {
    const shift = kind === 'grant' ? 7 : 0;
    pen.line('line thinly calls', [from[0] + shift, from[1]], [to[0] + shift, to[1]]);
    arrowhead(scene, 'fill calls', [from[0] + shift, from[1]], [to[0] + shift, to[1]], 7);
    if (kind !== 'request') pen.text('calls', [from[0] + shift + 6, mix(from, to, 0.5)[1]], kind, 13, 'start');
    return;
  }
  const tookMs = Math.min(arrivedMs, now.atMs) - sentMs;
  const tip = mix(from, to, tookMs / (arrivedMs - sentMs));
  pen.line('line thick calls', from, mix(from, tip, 0.94));
  arrowhead(scene, 'fill calls', from, tip, 11);
  const [x, y] = mix(from, to, 0.3);
  const text = tookMs < noticeableMs ? kind : `${kind}${plan.isTight ? ':' : ' takes'} ${tenths(tookMs)}`;
  pen.text('strong calls', [x + 10 + (to[0] - from[0]) * 0.1, y - 3], text, plan.isTight ? 13 : 19, 'start');
}

/** @returns `0.2 s`, `2 s`. */
function tenths(ms: number): string {
  return `${Math.round(ms / 100) / 10} s`;
}

/** Each write is its writer's mark, under that writer's bar. */
function drawWrites(scene: Scene, { board, rows, xOf, area }: Chart): void {
  const { pen, now, stage, plan } = scene;
  const radius = plan.isTight ? 7.5 : 10;
  const shown = board.writes.filter((write) => hasHappened(write, now) && xOf(write.atMs) > area.x);
  for (const [index, { who, atMs, fate }] of shown.entries()) {
    const row = who === board.holder ? rows.holder : rows.successor;
    const x = xOf(atMs);
    const y = row.y + row.height + radius * (who === board.holder ? 1.6 : 0.5);
    const tone = { taken: 'ink', harmful: 'harm', refused: 'done' }[fate];
    pen.line(`line ${tone}`, [x, row.y + row.height], [x, y]);
    pen.mark(markOf(stage, who), [x, y], fate === 'harmful' ? radius * 1.3 : radius, tone);
    if (index === 0 && x - area.x > 52) pen.text('', [x - radius - 4, y], 'writes', 13, 'end');
  }
}
