/** A client's patience since the run began: what refills it, and where it runs out. */
import { counted } from '../../../../text/count.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { timeLeft } from '../pen.ts';
import { baseline, boxesOfKind, clamp, drawStatus, middleOf, type Scene, stoppedMsOf, writeFitting } from '../scene.ts';
import type { PartOf, Patience, SessionRequest, Status } from '../../stage.ts';
import { hasHappened, indexAt, valueAt } from '../../track.ts';

/** The chart is this long at first, and is squeezed once the run is longer. */
const leastSpanMs = 24_000;
/** An answer that takes less than this isn't missed. */
const overdueMs = 500;
/** A smaller room leaves no space for axes. */
const leastWithAxes = { width: 150, height: 170 };

/** In the words of kazoo and Curator. */
const states: Record<Exclude<Patience, number>, Status> = {
  connecting: { text: 'connects', tone: 'waits' },
  connected: { text: 'CONNECTED', tone: 'holds' },
  suspended: { text: 'SUSPENDED', tone: 'doubtful' },
  expired: { text: 'LOST', tone: 'done' },
  closed: { text: 'closed', tone: 'done' },
};

/** A stretch in which the patience drains without a refill. */
interface Tooth {
  fromMs: number;
  toMs: number;
  dueMs: number;
}

/** The chart's area, the height of a row of words above or below it, and where an instant lies. */
interface Plot extends Box {
  row: number;
  /** The patience at its top, and the time across it. */
  fullMs: number;
  spanMs: number;
  xOf: (atMs: number) => number;
}

export function drawPatienceChart(scene: Scene, part: PartOf<'patience'>, requests: SessionRequest[], room: Box): void {
  const { plan, now } = scene;
  const row = clamp(room.height / 10.5, 17, 26);
  const teeth = teethOf(scene, part);
  const fullMs = Math.max(1, ...teeth.map(({ fromMs, dueMs }) => dueMs - fromMs));
  const spanMs = Math.max(leastSpanMs, now.atMs);
  const hasAxes = room.width >= leastWithAxes.width && room.height >= leastWithAxes.height;
  const left = hasAxes ? 38 : 4;
  const area = {
    x: room.x + left,
    y: room.y + 3.1 * row,
    width: room.width - left - 4,
    height: room.height - 5.2 * row,
  };
  const plot = { ...area, row, fullMs, spanMs, xOf: (atMs: number) => area.x + (area.width * atMs) / spanMs };
  const sent = requests.filter(({ from }) => hasHappened(from, now));
  const spot = [middleOf(room), room.y + row * 0.55, 'middle'] as const;
  drawStatus(scene, statusOf(scene, part), spot, room.width + 6, plan.isTight ? 13 : row < 22 ? 15 : 19);
  drawTeeth(scene, teeth, plot);
  if (hasAxes && teeth.length > 0) drawAxes(scene, plot);
  drawRequests(scene, sent, plot);
  write(scene, 'ink', requestWords(scene, sent), room, plot.y + plot.height + row * 1.55);
  // kazoo's two waits are a little shorter than their sum, by its jitter.
  const spent = teeth.findLast(({ toMs, dueMs }) => toMs < now.atMs && dueMs - toMs < overdueMs);
  drawZero(scene, spent, plot, plot.y + plot.height + (hasAxes ? -12 : row * 0.6));
  if (!spent && sent.filter((request) => isOverdue(scene, request)).length > 2) {
    const end = plot.xOf(now.atMs);
    const band = { ...plot, width: Math.max(end - plot.x, Math.min(plot.width, 90)) };
    write(scene, 'strong calls', ['refilled by'], band, plot.y + plot.height * 0.56 - 8);
    write(scene, 'strong calls', ['each request', 'each send'], band, plot.y + plot.height * 0.56 + 8);
  }
  const dueMs = valueAt(part.state, now);
  const rest = typeof dueMs === 'number' ? timeLeft(dueMs - teeth.at(-1)!.toMs) : undefined;
  const titles = rest ? [`patience: ${rest} left`, `patience: ${rest}`] : [];
  write(scene, 'strong calls', [...titles, 'patience'], room, plot.y - row * 1.25);
}

function drawAxes({ pen }: Scene, { x, y, width, height, row, fullMs, spanMs }: Plot): void {
  const floor = y + height;
  const under = floor + row * 0.6;
  pen.line('wire', [x, y], [x, floor]);
  pen.text('', [x - 4, y + 3], timeLeft(fullMs), 13, 'end');
  pen.text('', [x - 4, floor - 3], '0', 13, 'end');
  pen.text('', [x + width / 2, under], 'time');
  pen.text('', [x + width, under], `${Math.round(spanMs / 1000)} s`, 13, 'end');
}

/** Writes the first text that fits across a box. */
function write(scene: Scene, look: string, texts: (string | undefined)[], across: Box, y: number): void {
  const { text: size } = scene.plan.sizes;
  writeFitting(scene, texts, [middleOf(across), baseline(y, size), 'middle'], { look, size, width: across.width });
}

function drawTeeth({ pen }: Scene, teeth: readonly Tooth[], { y, height, fullMs, xOf }: Plot): void {
  const floor = y + height;
  const pointOf = (atMs: number, dueMs: number): Point => [
    xOf(atMs),
    floor - height * clamp((dueMs - atMs) / fullMs, 0, 1),
  ];
  const edge = teeth.flatMap(({ fromMs, toMs, dueMs }) => [pointOf(fromMs, dueMs), pointOf(toMs, dueMs)]);
  if (edge.length > 0) pen.polygon('band calls', [edge[0]![0], floor], ...edge, [edge.at(-1)![0], floor]);
  pen.line('line round calls', ...edge);
}

/** @param spent the tooth that has last reached it. */
function drawZero(scene: Scene, spent: Tooth | undefined, plot: Plot, wordsY: number): void {
  const { pen, plan } = scene;
  const floor = plot.y + plot.height;
  pen.line('dashed doubtful', [plot.x, floor], [plot.x + plot.width, floor]);
  if (!spent) return write(scene, 'doubtful', ['hangs up at zero', 'hangs up at 0'], plot, wordsY);
  const x = plot.xOf(spent.toMs);
  const lastStart = plot.x + plot.width - textWidth('hung up', plan.sizes.text, true);
  const at: Point = [Math.min(x + 7, lastStart), wordsY];
  pen.dot('fill doubtful', [x, floor], plan.isTight ? 4 : 6);
  pen.text('strong doubtful', at, 'hung up', plan.sizes.text, 'start');
}

/** The last one ends now, or where its client stopped running. */
function teethOf(scene: Scene, { owner, state }: PartOf<'patience'>): Tooth[] {
  const past = state.slice(0, indexAt(state, scene.now) + 1);
  const endMs = stoppedMsOf(scene, owner) ?? scene.now.atMs;
  return past.flatMap(([fromMs, , dueMs], index) =>
    typeof dueMs === 'number' ? { fromMs, toMs: past[index + 1]?.[0] ?? endMs, dueMs } : [],
  );
}

/** “Connected” is a false belief once the session has expired. */
function statusOf(scene: Scene, { owner, state }: PartOf<'patience'>): Status {
  const { stage, now } = scene;
  const current = valueAt(state, now) ?? 'connecting';
  const card = boxesOfKind(stage, 'card').find(({ id }) => id === owner)!;
  if (typeof current !== 'number') return states[current];
  const session = boxesOfKind(stage, 'zookeeper')[0]!.sessions.findLast(({ from }) => hasHappened(from, now));
  if (!hasHappened(session?.to, now)) return states.connected;
  return { ...states.connected, tone: valueAt(card.status, now)?.tone === 'harm' ? 'harm' : 'waits', isFalse: true };
}

function isOverdue({ now }: Scene, { from, to }: SessionRequest): boolean {
  return !hasHappened(to, now) && now.atMs - from.atMs > overdueMs;
}

/** A dot for each request, which is hollow while its answer is missing. A ping has half the size. */
function drawRequests(scene: Scene, sent: readonly SessionRequest[], plot: Plot): void {
  const radius = clamp((plot.xOf(1000) - plot.x) * 0.42, 1.5, 4);
  for (const request of sent) {
    const at: Point = [plot.xOf(request.from.atMs), plot.y - plot.row * 0.45];
    scene.pen.dot(isOverdue(scene, request) ? 'hollow calls' : 'fill calls', at, request.op === 'ping' ? 2 : radius);
  }
}

function requestWords(scene: Scene, sent: readonly SessionRequest[]): string[] {
  const overdue = sent.filter((request) => isOverdue(scene, request));
  const count = overdue.filter(({ op }) => op !== 'ping').length;
  if (count === 0) return sent.at(-1)?.op === 'ping' ? ['only pings'] : ['dots are requests', 'requests'];
  const hasPaused = overdue.some(({ op }) => op === 'ping');
  return [
    hasPaused ? `paused after ${count} unanswered` : `${counted(count, 'requests')} unanswered`,
    `${count} unanswered`,
  ];
}
