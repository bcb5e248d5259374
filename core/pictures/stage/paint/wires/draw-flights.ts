/** Messages on their way: each one in a run without steps, and a step's traffic while that step plays. */
import { bisect } from '../../../../collections/bisect.ts';
import { textWidth } from '../../../shapes/shape.ts';
import { cross, type Point } from '../../../shapes/canvas.ts';
import { coversText } from '../covers-text.ts';
import { drawPage } from '../parts/report.ts';
import { cutShare, switchOf } from './draw-wires.ts';
import { ease, markOf, mix } from '../pen.ts';
import { pathOf } from '../plan-path.ts';
import { fanOf, pointOn, routeOf, strandsOf } from '../routes.ts';
import { boxesOfKind, clamp, frameOf, isAlive, type Scene } from '../scene.ts';
import { screenMsOf } from '../../screen-clock.ts';
import type { FlightKind, StageFlight, StageWire } from '../../stage.ts';
import { hasHappened, indexAt, valueAt } from '../../track.ts';

/** Where a message is when it has come a part of its way, from 0 to 1. */
type Course = (part: number) => Point;

const tones: Record<FlightKind, string> = {
  call: 'calls',
  write: 'calls',
  heartbeat: 'calls',
  trial: 'doubtful',
  answer: 'holds',
  error: 'harm',
  refusal: 'done',
  cached: 'doubtful',
  late: 'harm',
};
/** The most dots that stand for one tally of a step's traffic. */
const mostDots = { lane: 5, fan: 50 };
const longestBurstMs = 200;
const rateWindowMs = 3000;
/** How long a message stays where it has ended, so that a stop shows its cause. */
const lingersMs = { call: 1, reply: 60, lost: 4000 };

export function drawFlights(scene: Scene): void {
  const { stage, now, pen } = scene;
  pen.layer();
  if (!stage.flights) return drawTraffic(scene);
  const screenMs = stage.clock ? screenMsOf(stage.clock, now.atMs) : 0;
  const isOver = now.atMs >= (stage.steps.at(-1)?.atMs ?? Infinity);
  const hasOwnLossMarks = scene.plan.drawing?.showsLosses === true || pathOf(stage) !== undefined;
  const underWay = stage.flights.filter((flight) => {
    const { onScreenMs: shown, isReply, isLost, isNamed } = flight;
    if (!shown) return isAlive(flight, now);
    if (isLost && isNamed && !hasOwnLossMarks) return shown[0] - 1 <= screenMs && screenMs <= shown[1] + lingersMs.lost;
    return !isOver && shown[0] < screenMs && screenMs <= shown[1] + lingersMs[isReply ? 'reply' : 'call'];
  });
  for (const [index, wire] of stage.wires.entries()) {
    // A write's letter stays on top of its reply.
    for (const isReply of [true, false])
      drawLane(
        scene,
        wire,
        underWay.filter((flight) => flight.wire === index && flight.isReply === isReply),
      );
    if (!stage.clock && fanOf(scene, wire).length > 0) drawLegend(scene, wire, stage.flights);
  }
}

/** From a seat onto the wire, along it, and off it to a slot; for a reply, the other way round. */
function coursesOn(
  scene: Scene,
  wire: StageWire,
  isReply: boolean,
): (seat?: Point, slot?: Point, scatter?: number) => Course {
  const [caller, called] = wire.between;
  const route = isReply ? routeOf(scene, called, caller, wire.server) : routeOf(scene, caller, called, wire.server);
  if (!scene.plan.isAcross)
    return (seat, _slot, scatter) => (part) => {
      const [x, y] = pointOn(route, part);
      if (scatter === undefined) return [x, y];
      // A row's wire has one lane, so calls keep to its left and answers to its right. A crowd's spread out to their seats.
      return [
        x + (seat ? (seat[0] - x) * (1 - 0.5 * (isReply ? 1 - part : part)) : (isReply ? 14 : -14) + scatter * 7),
        y,
      ];
    };
  const strandAt = fanOf(scene, wire).length > 0 && strandsOf(scene, wire);
  const lane = isReply ? [route[2], route[0]] : [route[0], route[2]];
  return (seat, slot, scatter = 0) => {
    const onWire =
      seat && strandAt ? strandAt(seat) : lane.map(([x, y]): Point => [x, y + scatter * scene.plan.lane * 0.6]);
    const stops = [seat, ...onWire, slot].filter((stop) => stop !== undefined);
    return courseThrough(isReply ? stops.reverse() : stops);
  };
}

/** @returns how far a dot strays from its lane, from -1 to 1, so that those of a dense stream don't hide each other. */
function scatterOf({ from, kind, isNamed }: StageFlight): number {
  return isNamed || kind === 'heartbeat' || kind === 'trial' ? 0 : ((from.seq * from.seq) % 101) / 50 - 1;
}

export function courseThrough(stops: readonly Point[]): Course {
  const startX = stops[0]![0];
  const width = stops.at(-1)![0] - startX;
  return (part) => {
    const x = startX + width * part;
    const passed = stops.findLastIndex((stop) => (x - stop[0]) * width >= 0);
    const leg = clamp(passed, 0, stops.length - 2);
    const from = stops[leg]!;
    const to = stops[leg + 1]!;
    return [x, mix(from, to, ease((x - from[0]) / (to[0] - from[0] || 1)))[1]];
  };
}

/** A message that is sent into a cut waits at `stop` until the wire is mended, as with TCP. */
function progressOf(
  scene: Scene,
  wire: StageWire,
  { from, forMs, isReply, isLost, onScreenMs }: StageFlight,
  stop: number,
): { part: number; isHeld: boolean } {
  const { now } = scene;
  const { state } = wire;
  if (onScreenMs && !(wire.server && valueAt(state, from) === 'cut')) {
    const [leavesMs, arrivesMs] = onScreenMs;
    const share = (screenMsOf(scene.stage.clock!, now.atMs) - leavesMs) / (arrivesMs - leavesMs);
    return { part: clamp(share, 0, 1) * (valueAt(state, from) === 'cut' ? stop : isLost ? 0.5 : 1), isHeld: false };
  }
  const flown = (fromMs: number, toMs: number) => clamp((toMs - fromMs) / (forMs || 1), 0, 1);
  const part = flown(from.atMs, now.atMs);
  // A call that a breaker has let through hurries past its switch, which may open behind it.
  const hurries = !isReply && switchOf(scene, wire) !== undefined;
  if (valueAt(state, from) !== 'cut') return { part: hurries ? Math.sqrt(part) : part, isHeld: part === 1 };
  const mendedMs = Math.min(now.atMs, state[indexAt(state, from) + 1]?.[0] ?? Infinity);
  const reached = Math.min(stop, flown(from.atMs, mendedMs));
  return {
    part: reached + (1 - reached) * flown(mendedMs, now.atMs),
    isHeld: reached === stop && mendedMs === now.atMs,
  };
}

function drawLane(scene: Scene, wire: StageWire, flights: readonly StageFlight[]): void {
  if (flights.length === 0) return;
  const { plan, stage, seats, slots, now } = scene;
  const route = routeOf(scene, ...wire.between);
  const [cutX] = pointOn(route, cutShare(scene, wire));
  const [left, right] = [Math.min(route[0][0], route[2][0]), Math.max(route[0][0], route[2][0])];
  const courseOf = coursesOn(scene, wire, flights[0]!.isReply);
  const isOnlyWire = stage.wires.length === 1;
  // A stream on a short wire needs small dots to stay apart.
  const largest = stage.clock && plan.isAcross ? Math.max(2.6, (right - left) / 40 + 2) : Infinity;
  let [piled, labelX] = [0, Infinity];
  for (const flight of flights) {
    const { call, caller, isReply } = flight;
    const kind = now.atMs >= (flight.abandonedMs ?? Infinity) ? 'late' : flight.kind;
    const seat =
      call === undefined
        ? stage.clock && seats.get(caller)
        : (seats.get(call) ?? seats.get(call.split('.')[0]!) ?? seats.get(caller));
    const course = courseOf(
      seat,
      isReply ? slots.get(call ?? '') : undefined,
      stage.clock && (wire.server ? 0 : scatterOf(flight)),
    );
    const isPill = !stage.clock && call === undefined && isOnlyWire && wire.between[1] === 'zookeeper';
    const radius = isPill
      ? textWidth(flight.label, 13) / 2 + 6
      : Math.min(flight.isNamed ? Infinity : largest, radiusOf(scene, flight));
    const startX = course(0)[0];
    const endX = course(1)[0];
    const stop = plan.isAcross ? Math.max(0, Math.abs(cutX - startX) - 13 - radius) / Math.abs(endX - startX) : 0.3;
    const { part, isHeld } = progressOf(scene, wire, flight, stop);
    const [x, y] = course(part);
    const side = isReply ? 1 : -1;
    if (flight.isLost && flight.isNamed && hasHappened(flight.to, now)) {
      const [atX, atY] = course(0.5);
      cross(scene, 'line thick round ink', [atX, atY], 6);
      const word = plan.drawing?.showsLosses ? '' : 'lost';
      scene.pen.text('strong halo ink', plan.isAcross ? [atX, atY + side * 17] : [atX + side * 24, atY], word);
    } else if (isPill) {
      piled = Math.abs(x - labelX) < 80 ? piled + 1 : 0;
      labelX = x;
      const at: Point = [clamp(x, left + radius - 6, right - radius + 6), y + side * 23 * piled];
      if (piled < 3) drawWords(scene, flight, at, radius, isHeld);
    } else if (isHeld) {
      const [rows, pitch] = [isOnlyWire ? Math.floor(30 / radius) : 1, 2.4 * radius];
      const at: Point = [
        x - Math.sign(endX - startX) * pitch * Math.floor(piled / rows),
        y + side * pitch * (piled % rows),
      ];
      if (wire.server ? at[0] > left + radius : piled < 3 * rows) drawDot(scene, kind, () => at, 0, radius, caller);
      piled++;
    } else {
      if (flight.isPage) drawPage(scene, [x, y], radius, tones[kind], isReply ? undefined : caller);
      else drawDot(scene, kind, course, part, radius, caller);
      const label = kind === 'late' ? (isReply ? 'too late' : '') : flight.label;
      const isNamed = flight.isNamed === true || kind === 'trial' || (plan.dotRadius > 8 && kind !== 'heartbeat');
      if (!isNamed || plan.drawing?.hidesLabels?.(scene, wire)) continue;
      const half = textWidth(label, 13) / 2;
      if (!plan.isAcross && Math.abs(x - labelX) > 60) {
        labelX = x;
        const beside = side * (radius + half + 4);
        const fits = x + beside > half && x + beside < plan.width - half;
        scene.pen.text(`strong halo ${tones[kind]}`, [x + (fits ? beside : -beside), pointOn(route, 0.5)[1]], label);
      }
      if (
        Math.abs(x - labelX) < 60 ||
        x < left - 1 ||
        x > right + 1 ||
        2 * half > right - left + (stage.clock ? -8 : 12)
      )
        continue;
      labelX = x;
      const at = labelSpot(scene, [clamp(x, left + half, right - half), y], side * (radius + 10), half);
      scene.pen.label(`strong halo ${tones[kind]}`, at, label, isOnlyWire && !plan.isTight ? 15 : 13);
    }
  }
}

/** A label moves to the other side of its wire if only that side is free of text. */
function labelSpot(scene: Scene, [x, y]: Point, offset: number, halfWidth: number): Point {
  const isFree = (dy: number): boolean =>
    !coversText(scene, { x: x - halfWidth, y: y + dy - 8, width: 2 * halfWidth, height: 16 });
  return [x, y + ([offset, -offset].find(isFree) ?? offset)];
}

function radiusOf({ plan }: Scene, { kind, call, isPage }: Pick<StageFlight, 'kind' | 'call' | 'isPage'>): number {
  if (isPage) return plan.isTight ? 13 : 18;
  if (kind === 'heartbeat') return plan.isTight ? 2.5 : 3.5;
  if (kind === 'write') return plan.isTight ? 8 : 10;
  return (
    (call === undefined ? Math.min(plan.dotRadius, plan.isTight ? 4.5 : 7) : plan.dotRadius) *
    (kind === 'trial' ? 1.4 : 1)
  );
}

/** An error is a diamond, a write is its person's mark, and what nobody waits for is hollow and has no tail. */
export function drawDot(
  { pen, stage }: Scene,
  kind: FlightKind,
  course: Course,
  part: number,
  radius: number,
  caller = '',
): void {
  const [x, y] = course(part);
  const tone = tones[kind];
  if (kind === 'late' || kind === 'cached') return pen.dot(`hollow ${tone}`, [x, y], radius);
  const start = course(0);
  const dx = Math.abs(x - start[0]);
  const dy = Math.abs(y - start[1]);
  if (dx + dy > radius) {
    const [across, down] = dx > dy ? [0, radius * 0.85] : [radius * 0.85, 0];
    const end = course(part * Math.max(0, 1 - (radius * 7) / Math.max(dx, dy)));
    pen.polygon(`fill o1 ${tone}`, [x - across, y - down], end, [x + across, y + down]);
  }
  if (kind === 'write') pen.mark(markOf(stage, caller), [x, y], radius);
  else pen[kind === 'error' || kind === 'refusal' ? 'diamond' : 'dot'](`fill ${tone}`, [x, y], radius);
}

function drawWords(
  { pen }: Scene,
  { kind, isReply, label }: StageFlight,
  [x, y]: Point,
  half: number,
  isHeld: boolean,
): void {
  const tone = kind === 'error' ? 'ink' : tones[isReply ? 'answer' : 'call'];
  pen.rect(`${isHeld ? 'outlined' : 'solid'} ${tone}`, { x: x - half, y: y - 10.5, width: 2 * half, height: 21 }, 11);
  pen.text(`strong ${isHeld ? tone : 'onpill'}`, [x, y - 0.5], label);
}

/** The messages of a tally are spread evenly between its first and its last. */
function drawTraffic(scene: Scene): void {
  const { stage, step, flown } = scene;
  if (!flown) return;
  const spanMs = step.atMs - (stage.steps.findLast(({ seq }) => seq < step.seq) ?? step).atMs;
  for (const [index, kind, count, first, last] of step.traffic ?? []) {
    const wire = stage.wires[index]!;
    const fan = fanOf(scene, wire);
    const isReply = kind === 'answer' || kind === 'error' || kind === 'late';
    const courseOf = coursesOn(scene, wire, isReply);
    const shown = Math.min(count, fan.length > 0 ? mostDots.fan : mostDots.lane);
    // A burst travels with the label that counts it.
    const label =
      (spanMs * (last - first)) / 100 < longestBurstMs
        ? step.messages.findIndex(
            ({ from, to }) => from === wire.between[Number(isReply)] && to === wire.between[Number(!isReply)],
          )
        : -1;
    for (let nth = 0; nth < shown; nth++) {
      const share = (first + ((last - first) * nth) / Math.max(1, shown - 1)) / 100;
      const part = label < 0 || fan.length === 0 ? flown(share, isReply) : (scene.travelled[label] ?? 0);
      if (part <= 0 || part >= 1) continue;
      const course = courseOf(fan[Math.floor((nth * fan.length) / shown)]);
      drawDot(scene, kind, course, part, radiusOf(scene, { kind }), wire.between[0]);
    }
  }
}

/** Above a crowd's wires, its rate of calls; under them, what the dots mean. */
function drawLegend(scene: Scene, wire: StageWire, flights: readonly StageFlight[]): void {
  const { pen, plan, now } = scene;
  const [[left], [x], [right]] = routeOf(scene, ...wire.between);
  const { y, height } = frameOf(scene, wire.between[0]);
  // A number that changed at every frame couldn't be read.
  const toMs = Math.floor(now.atMs / 500) * 500;
  const [first, last] = [toMs - rateWindowMs, toMs].map((atMs) => bisect(flights, ({ from }) => from.atMs > atMs));
  const sent = flights.slice(first, last).filter(({ isReply }) => !isReply);
  const rate = Math.round((sent.length * 1000) / rateWindowMs);
  const parts = boxesOfKind(scene.stage, 'panel').find(({ id }) => id === wire.between[1])?.parts ?? [];
  const isOver = parts.some((part) => part.is === 'slots' && rate > (part.capacity ?? Infinity));
  const unit = `${rate === 1 ? 'call' : 'calls'} a second${isOver && right - left >= 250 ? ': over capacity' : ''}`;
  pen.text(
    isOver ? 'strong harm' : 'strong ink',
    [x, y + (plan.isTight ? 11 : 18)],
    String(rate),
    plan.isTight ? 17 : 26,
  );
  pen.text(isOver ? 'harm' : '', [x, y + (plan.isTight ? 26 : 41)], unit);
  if (right - left < 250) return;
  let at = x - 112;
  for (const kind of ['call', 'answer', 'error', 'late'] as const) {
    const word = kind === 'late' ? 'too late' : kind;
    drawDot(scene, kind, () => [at, y + height - 17], 0, 4);
    pen.text('', [at + 9, y + height - 18], word, 13, 'start');
    at += textWidth(word, 13) + 26;
  }
}
