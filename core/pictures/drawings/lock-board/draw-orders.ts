/** Each leader's latest order stays on its wire, so the picture shows which receivers have heard of a new leader. */
import type { Box } from '../../frame/figure/shape.ts';
import type { Point } from '../../frame/figure/sheet.ts';
import { drawCard, drawHeading, drawPlate } from '../../frame/stage/draw-card.ts';
import { drawFlights } from '../../frame/stage/draw-flights.ts';
import { drawLock } from '../../frame/stage/draw-lock.ts';
import { drawBreak, drawWire } from '../../frame/stage/draw-wires.ts';
import { drawZooKeeper } from '../../frame/stage/draw-zookeeper.ts';
import { drawPaper } from '../../frame/stage/parts/page.ts';
import { markOf, mix } from '../../frame/stage/pen.ts';
import { roomsOf } from '../../frame/stage/rooms.ts';
import {
  arrowhead,
  baseline,
  boxesOfKind,
  centreOf,
  type DrawBoxes,
  drawTag,
  frameOf,
  inset,
  type Scene,
  tagWidth,
  writeFitting,
} from '../../frame/stage/scene.ts';
import type { CardBox, PanelBox } from '../../frame/stage/stage.ts';
import { hasHappened, indexAt, valueAt } from '../../frame/stage/track.ts';
import { formatRoughDuration } from '../../../text/duration.ts';
import type { LeaderOrder, LeaderOrders } from './data.ts';
import { drawSides } from './draw-sides.ts';

export function drawOrders(scene: Scene, board: LeaderOrders, drawBoxes: DrawBoxes): void {
  const { stage, now } = scene;
  const given = board.orders.filter((order) => hasHappened(order, now));
  const { sides } = board;
  drawBoxes(boxesOfKind(stage, 'zookeeper'), sides ? (_, box) => drawSides(scene, box, sides) : drawZooKeeper);
  for (const wire of stage.wires.filter(({ between }) => between[1] === board.elector)) drawWire(scene, wire);
  drawBoxes(boxesOfKind(stage, 'panel'), (_, box) => drawReceiver(scene, box, given));
  const links = board.leaders.flatMap((leader) =>
    board.receivers.map((receiver) => linkOf(scene, board, leader, receiver, given)),
  );
  for (const link of links) drawArrow(scene, link);
  for (const link of links) {
    // An announcement stands over the order that followed it, and both keep clear of the leader's other wire.
    const row = link.announcement && link.isLevel && !scene.plan.isTight ? 1 : 0;
    drawLabel(scene, link, link.announcement, row - 1);
    drawLabel(scene, link, link.order, row);
  }
  drawBoxes(boxesOfKind(stage, 'card'), (_, card) => {
    drawCard(scene, card);
    drawPastFreeze(scene, card);
  });
  // The orders carry the tokens.
  if (stage.lock) drawLock(scene, { ...stage.lock, tokens: [] });
  drawFlights(scene);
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

interface Link {
  from: Point;
  to: Point;
  isCut: boolean;
  /** It runs to the receiver across from its leader. */
  isLevel: boolean;
  order: LeaderOrder | undefined;
  /** An earlier announcement on this wire, which stays because it has made the receiver refuse an order. */
  announcement: LeaderOrder | undefined;
  /** The order is history: its leader has been replaced since. */
  isOld: boolean;
}

function linkOf(
  scene: Scene,
  board: LeaderOrders,
  leader: string,
  receiver: string,
  given: readonly LeaderOrder[],
): Link {
  const { stage, now } = scene;
  const card = frameOf(scene, leader);
  const box = frameOf(scene, receiver);
  const place = board.leaders.indexOf(leader);
  const slope = board.receivers.indexOf(receiver) - place;
  const wire = stage.wires.find(({ between }) => between.includes(leader) && between.includes(receiver));
  const received = given.filter((own) => own.receiver === receiver);
  const order = received.findLast(({ who }) => who === leader);
  const beforeRefusal = received[received.findIndex(({ fate }) => fate === 'refused') - 1];
  const isDecisive = beforeRefusal?.who === leader && beforeRefusal.value === undefined && beforeRefusal !== order;
  const [sinceMs = 0, , holder] = stage.lock?.holder.findLast(([atMs]) => atMs <= now.atMs) ?? [];
  return {
    from: [card.x + card.width, centreOf(card)[1] + (slope === 0 ? 2 * place - 1 : slope) * card.height * 0.2],
    to: [box.x, box.y + box.height * (place === 0 ? 0.3 : 0.74)],
    isCut: valueAt(wire?.state ?? [], now) === 'cut',
    isLevel: slope === 0,
    order,
    announcement: isDecisive ? beforeRefusal : undefined,
    isOld: order !== undefined && holder !== leader && order.atMs < sinceMs,
  };
}

function toneOf({ order, isOld }: Link): 'done' | 'harm' | 'calls' | 'waits' {
  if (isOld) return 'done';
  return order?.fate === 'harmful' ? 'harm' : order?.fate === 'refused' ? 'waits' : 'calls';
}

function drawArrow(scene: Scene, link: Link): void {
  const { pen, now } = scene;
  const { from, to, order, isCut, isOld } = link;
  if (!order) pen.line('wire dotted', from, to);
  if (isCut) drawBreak(scene, mix(from, to, 0.5));
  if (!order) return;
  const isRefused = order.fate === 'refused';
  const tip: Point = [to[0] - (isRefused ? 6 : 0), to[1]];
  pen.ripple(toneOf(link), tip, 10, now.atMs - order.atMs);
  pen.line(isOld ? 'wire' : `line thick ${toneOf(link)}`, from, mix(from, tip, 0.96));
  arrowhead(scene, isOld ? 'tip' : `fill ${toneOf(link)}`, from, tip, isOld ? 7 : 11);
  const reach = scene.plan.isTight ? 12 : 20;
  if (isRefused) pen.rect('fill holds', { x: tip[0], y: tip[1] - reach, width: 7, height: 2 * reach }, 2);
}

/**
 * Wires that slant cross in the middle, so their labels keep to the leader's end.
 * @param row how many rows below the wire it goes.
 */
function drawLabel(scene: Scene, link: Link, order: LeaderOrder | undefined, row: number): void {
  const { from, to, isLevel, isOld } = link;
  if (!order || isOld) return;
  const { isTight, sizes } = scene.plan;
  const token = order.token === undefined ? undefined : `token ${order.token}`;
  const parts = isTight ? [order.value ?? token] : [order.value ?? 'announces', token];
  const text = parts.filter(Boolean).join(order.value ? ', ' : ' ');
  const [x, y] = mix(from, to, isLevel ? 0.46 : 0.2);
  const left = Math.max(x - tagWidth(text, sizes.text) / 2, from[0] + 1);
  // A narrow stage has no room for both a label and an arrowhead on a level wire.
  const shift = isTight && isLevel ? 13 * Math.sign(to[1] - from[1]) : 0;
  drawTag(scene, text, toneOf(link), [left, y + shift + row * (sizes.text + 7)], sizes.text);
}

/** Its price, over the highest token that it has seen or the last one that it has refused. */
function drawReceiver(scene: Scene, box: PanelBox, given: readonly LeaderOrder[]): void {
  const own = given.filter(({ receiver }) => receiver === box.id);
  const taken = own.filter(({ fate }) => fate !== 'refused');
  const { body, foot } = roomsOf(scene, box);
  const highest = taken.at(-1)?.token;
  const isBehind = given.some(({ token = 0 }) => token > (highest ?? Infinity));
  const refused = own.findLast(({ fate }) => fate === 'refused');
  drawPlate(scene, box, frameOf(scene, box.id), false);
  drawHeading(scene, box);
  drawPrice(
    scene,
    taken.filter(({ value }) => value !== undefined),
    inset(body, 2, 1),
  );
  if (highest === undefined) return;
  const { isTight, sizes } = scene.plan;
  const at = [...centreOf(foot), 'middle'] as const;
  const size = isTight ? 13 : sizes.name - 2;
  if (refused) drawTag(scene, `${refused.token} < ${highest}${isTight ? '' : ': refused'}`, 'holds', at, size);
  else if (isBehind) drawTag(scene, `${isTight ? '' : 'still on '}token ${highest}`, 'waits', at, size);
  else scene.pen.text('strong ink', centreOf(foot), `${isTight ? '' : 'has seen '}token ${highest}`, size);
}

/** A harmful price has the one that it replaced under it. */
function drawPrice(scene: Scene, prices: readonly LeaderOrder[], paper: Box): void {
  const { pen, stage } = scene;
  const price = prices.at(-1);
  const tone = price?.fate === 'harmful' ? 'harm' : 'ink';
  drawPaper(scene, { tone: tone === 'harm' ? 'harm' : 'done' }, paper);
  if (!price) return;
  const before = tone === 'harm' && paper.height > 50 ? prices.at(-2) : undefined;
  const [x, middle] = centreOf(paper);
  const y = middle - (before ? 8 : 0);
  const size = Math.round(Math.min(paper.width * 0.32, paper.height * 0.55));
  const radius = Math.max(7.5, size * 0.3);
  pen.mark(markOf(stage, price.who), [paper.x + radius * 1.6, y], radius, tone);
  const lettering = { look: `strong ${tone}`, size, width: paper.width - 3 * radius };
  writeFitting(scene, [price.value], [x + radius * 1.15, baseline(y, size), 'middle'], lettering);
  if (before) pen.text('ink', [scene.plan.isTight ? x : x + radius * 1.15, y + size / 2 + 7], `was ${before.value}`);
}
