/** Ana and ZooKeeper, above what is at stake: the customers' bills, and the standby that takes them over. */
import type { Point } from '../../core/pictures/shapes/canvas.ts';
import type { Box } from '../../core/pictures/shapes/shape.ts';
import { drawCard } from '../../core/pictures/stage/paint/draw-card.ts';
import { mix, type PersonMark } from '../../core/pictures/stage/paint/pen.ts';
import { framesAcross } from '../../core/pictures/stage/paint/plan-across.ts';
import { roomsOf } from '../../core/pictures/stage/paint/rooms.ts';
import {
  arrowhead,
  boxesOfKind,
  centreOf,
  clamp,
  frameOf,
  inset,
  middleOf,
  type Scene,
  type StoryDrawing,
} from '../../core/pictures/stage/paint/scene.ts';
import { drawWire } from '../../core/pictures/stage/paint/wires/draw-wires.ts';
import { drawZooKeeper } from '../../core/pictures/stage/paint/zookeeper/draw-zookeeper.ts';
import type { CardBox, Stage, Status } from '../../core/pictures/stage/stage.ts';
import { valueAt } from '../../core/pictures/stage/track.ts';
import { type BillingActivity, type Billing, type CustomerBill, isDouble } from './billing.ts';
import { latencyMs } from './cast.ts';

const marks = { ana: { letter: 'A', place: 0 }, standby: { letter: 'S', place: 1 } } satisfies Record<
  string,
  PersonMark
>;
const price = 20;
const tripMs = 500;

const activities: Partial<Record<BillingActivity, Status>> = {
  billing: { text: 'is billing', tone: 'holds' },
  paused: { text: 'has paused', tone: 'waits' },
  stopped: { text: 'has stopped', tone: 'done' },
};

/** @param billing undefined in a beat that isn't about the bills. */
export function billingDrawing(stage: Stage, billing: Billing | undefined): StoryDrawing {
  return {
    frames: (room, head) => (billing ? framesWithBills(stage, room, head) : framesAcross(stage, room, head)),
    draw(scene) {
      for (const wire of stage.wires) drawWire(scene, wire);
      drawZooKeeper(scene, boxesOfKind(stage, 'zookeeper')[0]!);
      drawAna(scene, boxesOfKind(stage, 'card')[0]!, billing);
      if (!billing) return;
      drawStandby(scene, billing);
      drawBills(scene, billing);
    },
    facts(box, { atMs }, usual) {
      if (!billing) return undefined;
      if (box.kind === 'zookeeper') return [...usual(), `the standby ${standbyAt(billing, atMs).text}`];
      const twice = billing.billsUntil(atMs).filter(isDouble).length;
      return [...usual(), activityOf(billing, atMs)?.text, twice > 0 ? `${twice} billed twice` : undefined];
    },
  };
}

function framesWithBills(stage: Stage, room: Box, head: number): Map<string, Box> {
  const height = clamp(room.height * 0.31, 66, 140);
  const gap = clamp(room.height * 0.09, 16, 40);
  const frames = framesAcross(stage, { ...room, height: room.height - height - gap }, head);
  const y = room.y + room.height - height;
  const { x, width } = frames.get('zookeeper')!;
  const standby = {
    x: x + width - Math.min(width, room.width * 0.27),
    y,
    width: Math.min(width, room.width * 0.27),
    height,
  };
  return frames.set('standby', standby).set('bills', { x: 0, y, width: standby.x - gap * 0.8, height });
}

function activityOf(billing: Billing, atMs: number): Status | undefined {
  const activity = billing.activityAt(atMs);
  if (activity === 'billing' && atMs >= billing.takeoverMs) return { text: 'is still billing', tone: 'harm' };
  return activity && activities[activity];
}

function standbyAt({ takeoverMs }: Billing, atMs: number): Status {
  return atMs >= takeoverMs ? activities.billing! : { text: 'waits', tone: 'done' };
}

/** While she is frozen, “connected” is only what she last heard, so it is drawn as her belief. */
function drawAna(scene: Scene, card: CardBox, billing: Billing | undefined): void {
  const { now, pen } = scene;
  const own = valueAt(card.status, now)!;
  const isFrozen = valueAt(card.condition, now) === 'frozen';
  const activity = billing && activityOf(billing, now.atMs);
  const isBelief = !activity && (own.isFalse === true || (isFrozen && own.tone === 'holds'));
  const belief: Status = { text: 'I’m connected', tone: own.isFalse ? 'waits' : 'done', isFalse: own.isFalse === true };
  drawCard(scene, { ...card, status: [[0, -1, activity ?? (isBelief ? belief : own)]] });
  const { body, foot } = roomsOf(scene, card);
  if (isBelief && body.height > 120) pen.text('', [middleOf(foot), foot.y - 7], 'believes:');
}

function drawArrow(scene: Scene, from: Point, to: Point, status: Status | undefined): void {
  const isBilling = status?.tone === 'holds' || status?.tone === 'harm';
  if (!isBilling) return scene.pen.line('wire dotted', from, to);
  scene.pen.line(`line medium ${status.tone}`, from, mix(from, to, 0.8));
  arrowhead(scene, `fill ${status.tone}`, from, to, 10);
}

function drawStandby(scene: Scene, billing: Billing): void {
  const { pen, now, plan } = scene;
  const [frame, zookeeper] = [frameOf(scene, 'standby'), frameOf(scene, 'zookeeper')];
  const status = standbyAt(billing, now.atMs);
  const [x, y] = centreOf(frame);
  const wire: [Point, Point] = [
    [x, zookeeper.y + zookeeper.height],
    [x, frame.y],
  ];
  pen.line('wire', ...wire);
  const flown = 1 - (billing.takeoverMs - now.atMs) / latencyMs;
  if (flown >= 0 && flown < 1) pen.dot('fill calls', mix(...wire, flown), 7);
  const isActive = status.tone === 'holds';
  pen.rect(isActive ? 'ground holds' : 'plate', inset(frame, 0.75), 10);
  pen.text('strong ink', [frame.x + 8, frame.y + 15], 'Standby', plan.sizes.name, 'start');
  if (frame.height > 90) {
    pen.mark(marks.standby, [x, y], 18, isActive ? 'ink' : 'done');
    pen.ripple('holds', [x, y], 22, now.atMs - billing.takeoverMs);
  }
  pen.text(isActive ? 'strong holds' : '', [x, frame.y + frame.height - 15], status.text, plan.sizes.text);
  drawArrow(scene, [frame.x, y], [frameOf(scene, 'bills').width, y], status);
}

/** The latest bills, the newest at the right. Each one flies in from its sender. */
function drawBills(scene: Scene, billing: Billing): void {
  const { pen, now, plan } = scene;
  const [frame, ana] = [frameOf(scene, 'bills'), frameOf(scene, 'ana')];
  const bills = billing.billsUntil(now.atMs);
  const twice = bills.filter(isDouble).length;
  const fromAna: Point = [middleOf(ana), ana.y + ana.height];
  drawArrow(scene, fromAna, [fromAna[0], frame.y], activityOf(billing, now.atMs));
  pen.rect(twice > 0 ? 'ailing harm' : 'box', frame, 10);
  pen.text('strong ink', [8, frame.y + 15], twice > 0 ? 'Bills' : 'Customers’ bills', plan.sizes.name, 'start');
  if (twice > 0) pen.text('strong harm', [frame.width - 8, frame.y + 15], `${twice} billed twice`, 17, 'end');
  const row = { x: 8, y: frame.y + 31, width: frame.width - 16, height: frame.height - 38 };
  const places = Math.floor(row.width / (row.height > 50 ? 56 : 64));
  const pitch = row.width / places;
  const slipAt = (place: number): Box => ({ ...row, x: row.x + place * pitch + 3, width: pitch - 6 });
  const arrived = pen.tween(now.atMs - (bills.at(-1)?.atMs ?? 0), tripMs);
  const shown = bills.slice(-places);
  const shift = bills.length > places ? 1 - arrived : 0;
  for (let place = shown.length; place < places; place++) pen.rect('dashed thinly o2', slipAt(place), 4);
  for (const [place, bill] of shown.entries()) {
    if (bill !== shown.at(-1) || arrived === 1)
      drawSlip(scene, bill, slipAt(bill === shown.at(-1) ? place : place + shift));
    else {
      const to = centreOf(slipAt(place));
      if (bill.byAna) pen.mark(marks.ana, mix(fromAna, to, arrived), 13);
      if (bill.byStandby) pen.mark(marks.standby, mix(centreOf(frameOf(scene, 'standby')), to, arrived), 13);
    }
  }
}

function drawSlip({ pen }: Scene, bill: CustomerBill, box: Box): void {
  const senders = [...(bill.byAna ? [marks.ana] : []), ...(bill.byStandby ? [marks.standby] : [])];
  const [x, y] = centreOf(box);
  const [look, amount] = [isDouble(bill) ? 'strong onpill' : 'ink', `$${price * senders.length}`];
  pen.rect(isDouble(bill) ? 'solid harm' : 'paper', box, 4);
  if (box.height <= 50) return pen.text(look, [x, y], amount, 15);
  pen.text(look, [x, y - 15], amount, isDouble(bill) ? 22 : 17);
  for (const [index, mark] of senders.entries())
    pen.mark(mark, [x + (index - (senders.length - 1) / 2) * 23, y + 16], 10);
}
