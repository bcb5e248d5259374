/** The candidates' cards, and their wires to ZooKeeper. */
import { formatRoughDuration } from '../../../core/text/duration.ts';
import { hatch, type Point } from '../../../core/pictures/shapes/canvas.ts';
import { drawCard } from '../../../core/pictures/stage/paint/draw-card.ts';
import { drawCrown } from '../../../core/pictures/stage/paint/draw-lock.ts';
import { drawBreak } from '../../../core/pictures/stage/paint/wires/draw-wires.ts';
import { mix } from '../../../core/pictures/stage/paint/pen.ts';
import { handOf } from '../../../core/pictures/stage/paint/rooms.ts';
import { centreOf, drawTag, frameOf, inset, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import type { CardBox, StageWire } from '../../../core/pictures/stage/stage.ts';
import { indexAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { type ElectionBoard, isDuring, placeOf, progressOf } from './data.ts';

/** Whoever believes that they lead wears a crown. It is only an outline if that is false. */
export function drawCandidate(scene: Scene, { isActive }: ElectionBoard, card: CardBox): void {
  const status = valueAt(card.status, scene.now);
  const { at, radius } = handOf(scene, card.id);
  if (valueAt(card.condition, scene.now) === 'frozen') drawFrozenCard(scene, card);
  else drawCard(scene, card);
  drawPastFreeze(scene, card);
  if (status?.isFalse) drawCrown(scene, at, radius, status.tone, 'ghost');
  else if (valueAt(scene.stage.lock?.holder ?? [], scene.now) === card.id && valueAt(isActive[card.id]!, scene.now))
    drawCrown(scene, at, radius, 'holds', 'held');
}

/** Its tag stands above it, since the usual place is among the prices on the wires. */
function drawFrozenCard(scene: Scene, card: CardBox): void {
  const frame = frameOf(scene, card.id);
  drawCard(scene, { ...card, condition: [] });
  hatch(scene, 'frost', inset(frame, 3));
  drawTag(scene, 'frozen', 'ink', [frame.x, frame.y - 13]);
}

/** It explains why a leader was replaced, so it stays named. */
function drawPastFreeze(scene: Scene, { id, condition }: CardBox): void {
  const index = indexAt(condition, scene.now);
  const [fromMs = 0, , before] = condition[index - 1] ?? [];
  if (before !== 'frozen') return;
  const { x, y } = frameOf(scene, id);
  const length = formatRoughDuration(condition[index]![0] - fromMs);
  drawTag(scene, `${scene.plan.isTight ? '' : 'was '}frozen ${length}`, 'ink', [x, y - 11]);
}

function wireStateOf({ stage }: Scene, one: string, other: string): StageWire['state'] {
  return stage.wires.find(({ between }) => between.includes(one) && between.includes(other))?.state ?? [];
}

export function isCut(scene: Scene, one: string, other: string): boolean {
  return valueAt(wireStateOf(scene, one, other), scene.now) === 'cut';
}

export function drawCut(scene: Scene, [x, y]: Point): void {
  drawBreak(scene, [x, y]);
  scene.pen.text('strong doubtful', [x, y - 18], 'cut', scene.plan.sizes.text);
}

function wasCut(scene: Scene, who: string, elector: string): boolean {
  const state = wireStateOf(scene, who, elector);
  return state.slice(0, indexAt(state, scene.now)).some(([, , value]) => value === 'cut');
}

/** The cut explains why a znode is gone, so the wire says that it has been mended. */
function drawMended({ pen }: Scene, from: Point, to: Point, [x, y]: Point): void {
  pen.line('pointer', from, to);
  pen.text('strong ink', [x, y - 10], 'link');
  pen.text('strong ink', [x, y + 11], 'back');
}

export function drawSessionWire(scene: Scene, election: ElectionBoard, who: string): void {
  const { pen, plan, now } = scene;
  const elector = frameOf(scene, election.elector);
  const card = frameOf(scene, who);
  const from: Point = [card.x, centreOf(card)[1]];
  const to: Point = [elector.x + elector.width - (plan.isTight ? 3 : 9), from[1]];
  const middle = mix(from, [elector.x + elector.width, from[1]], 0.5);
  const place = placeOf(election.minority?.line ?? election.line, who, now.atMs);
  const hasPlace = place !== undefined && isDuring(place, now.atMs);
  pen.layer();
  pen.line(hasPlace ? 'pointer' : 'wire dotted', from, to);
  if (isCut(scene, who, election.elector)) drawCut(scene, middle);
  else if (!hasPlace && wasCut(scene, who, election.elector)) drawMended(scene, from, to, middle);
  else if (hasPlace && !election.minority) {
    const heard = place.session?.expiresMs ?? [];
    drawHeartbeat(scene, from, to, heard[indexAt(heard, now) + 1]?.[0]);
  }
  for (const wakeUp of election.wakeUps.filter((own) => own.who === who)) {
    const part = progressOf(wakeUp, now.atMs);
    if (part === undefined) continue;
    // The wire is shorter than the label, which stands above the card instead.
    pen.dot('fill calls', mix(to, from, part), plan.isTight ? 4 : 6);
    drawTag(scene, 'your turn', 'calls', [elector.x + elector.width + 2, card.y - 10, 'start']);
  }
}

/** On screen. */
const heartbeatMs = 300;

/** The clock doesn't slow down for a heartbeat, so it is drawn leaving early. */
function drawHeartbeat({ pen, plan, now, stage }: Scene, from: Point, to: Point, arrivesMs = Infinity): void {
  const part = 1 - (arrivesMs - now.atMs) / (heartbeatMs * stage.clock!.speed);
  if (part > 0) pen.dot('fill calls', mix(from, to, part), plan.isTight ? 2.5 : 4);
}
