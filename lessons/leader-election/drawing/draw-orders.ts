/** An order stays on its wire for as long as its receiver goes by it, so a still picture shows who obeys whom. */
import { formatRoughDuration } from '../../../core/text/duration.ts';
import { px } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { ease, mix } from '../../../core/pictures/stage/paint/pen.ts';
import {
  arrowhead,
  centreOf,
  drawTag,
  frameOf,
  middleOf,
  type Scene,
  tagWidth,
} from '../../../core/pictures/stage/paint/scene.ts';
import { hasHappened } from '../../../core/pictures/stage/track.ts';
import { type ElectionBoard, type PriceOrder, pricesIn, progressOf } from './data.ts';
import { drawCut, isCut } from './draw-candidates.ts';

/** A candidate's wire to a receiver. It curves from `from` to `bend`, and runs level from there. */
interface Link {
  from: Point;
  bend: Point;
  to: Point;
  isCut: boolean;
  /** The order that is under way, or else the last one, if it still counts. */
  order: PriceOrder | undefined;
  /** An earlier announcement on this wire, which stays because it has made the receiver refuse an order. */
  announcement: PriceOrder | undefined;
}

export function drawOrders(scene: Scene, election: ElectionBoard): void {
  const links = election.candidates.flatMap((who) =>
    election.receivers.map((receiver) => linkOf(scene, election, who, receiver)),
  );
  scene.pen.layer();
  for (const link of links) drawCourse(scene, 'wire dotted thinly', link, link.to);
  for (const { bend, to } of links.filter((own) => own.isCut)) drawCut(scene, mix(bend, to, 0.5));
  for (const link of links) drawArrow(scene, link);
  for (const link of links) drawLabels(scene, link);
  drawSilence(scene, election);
}

function linkOf(scene: Scene, election: ElectionBoard, who: string, receiver: string): Link {
  const { candidates, receivers, orders } = election;
  const { now, plan } = scene;
  const card = frameOf(scene, who);
  const box = frameOf(scene, receiver);
  const shareOf = (ids: readonly string[], id: string) => (ids.indexOf(id) + 0.5) / ids.length;
  const from: Point = [card.x + card.width, card.y + card.height * (0.25 + shareOf(receivers, receiver) / 2)];
  const to: Point = [box.x, box.y + box.height * shareOf(candidates, who)];
  const own = orders.filter((order) => order.receiver === receiver);
  const received = own.filter((order) => hasHappened(order, now));
  const isBlocked = isCut(scene, who, receiver);
  const underWay = own.find((order) => order.who === who && progressOf(order, now.atMs) !== undefined);
  const last = received.findLast((order) => order.who === who);
  const standing = [pricesIn(received).at(-1), received.findLast(({ fate }) => fate !== 'refused')];
  // While nobody sets prices, an old price's arrow would look like a new one.
  const isOld = last?.fate === 'taken' && last.price !== undefined && silenceOf(scene, election) !== undefined;
  const stillCounts = last !== undefined && !isOld && (standing.includes(last) || last.fate === 'refused');
  const order = (isBlocked ? undefined : underWay) ?? (stillCounts ? last : undefined);
  const decisive = received[received.findIndex(({ fate }) => fate === 'refused') - 1];
  // On a phone, its tag would pile up with those of the refusal and the price.
  const isDecisive = !plan.isTight && decisive?.who === who && decisive.price === undefined && decisive !== order;
  return {
    from,
    bend: [from[0] + (to[0] - from[0]) * (plan.isTight ? 0.36 : 0.42), to[1]],
    to,
    isCut: isBlocked,
    order,
    announcement: isDecisive ? decisive : undefined,
  };
}

/** With its control points at the thirds, the curve is the `ease` of `pointOn`. */
function drawCourse({ pen }: Scene, look: string, { from, bend }: Link, end: Point): void {
  const across = bend[0] - from[0];
  const down = bend[1] - from[1];
  const curve = [across / 3, 0, (2 * across) / 3, down, across, down].map(px).join(' ');
  pen.path(look, `M${px(from[0])} ${px(from[1])}c${curve}L${px(end[0])} ${px(end[1])}`);
}

function pointOn({ from, bend }: Link, x: number): Point {
  return [x, mix(from, bend, ease((x - from[0]) / (bend[0] - from[0])))[1]];
}

function toneOf(order: PriceOrder, { now }: Scene): 'harm' | 'done' | 'calls' {
  if (!hasHappened(order, now)) return 'calls';
  return ({ harmful: 'harm', refused: 'done', taken: 'calls' } as const)[order.fate];
}

/** A refused order ends at a barrier. */
function drawArrow(scene: Scene, link: Link): void {
  const { pen, plan, now } = scene;
  const { order, bend, to } = link;
  if (!order) return;
  const tone = toneOf(order, scene);
  if (!hasHappened(order, now)) return drawCourse(scene, `line thinly ${tone}`, link, to);
  const isRefused = order.fate === 'refused';
  const tip: Point = [to[0] - (isRefused ? 5 : 0), to[1]];
  const reach = plan.isTight ? 12 : 19;
  drawCourse(scene, `line ${plan.isTight && order.fate === 'taken' ? '' : 'thick '}${tone}`, link, [
    tip[0] - 4,
    tip[1],
  ]);
  arrowhead(scene, `fill ${tone}`, bend, tip, plan.isTight ? 7 : 11);
  if (isRefused) pen.rect('fill holds', { x: tip[0], y: tip[1] - reach, width: 7, height: 2 * reach }, 2);
}

function labelOf({ plan, now }: Scene, order: PriceOrder): string {
  const { price, token, fate } = order;
  if (fate === 'refused' && hasHappened(order, now)) return plan.isTight || !price ? 'refused' : `${price} refused`;
  if (token === undefined) return price ?? 'announces';
  if (plan.isTight) return price ?? `token ${token}`;
  return price ? `${price}, token ${token}` : `announces token ${token}`;
}

/** The old leader's order decides the run, so its label is the largest that fits its wire. */
const lateSizes = [26, 22, 19, 16];

/** An order's label travels along the wire, and stays in front of the arrowhead. */
function drawLabels(scene: Scene, link: Link): void {
  const { plan, now } = scene;
  const { order, announcement, from, to } = link;
  const size = plan.sizes.text;
  const clearance = (plan.isTight ? 7 : 15) + (order?.fate === 'refused' ? 5 : 0);
  if (announcement)
    drawTag(
      scene,
      labelOf(scene, announcement),
      'calls',
      [to[0] - (plan.isTight ? 1 : clearance), to[1] - size - 6, 'end'],
      size,
    );
  if (!order) return;
  const isLate = order.fate !== 'taken';
  // On a phone, the receiver itself is enough to show an ordinary order that has arrived.
  if (plan.isTight && !isLate && hasHappened(order, now)) return;
  const text = labelOf(scene, order);
  const ownSize = isLate ? lateSizes.find((own) => tagWidth(text, own) <= to[0] - from[0] - clearance) : undefined;
  const width = tagWidth(text, ownSize ?? size);
  const startX = from[0] + width / 2;
  const restX = Math.max(startX, to[0] - clearance - width / 2);
  const part = progressOf(order, now.atMs) ?? 1;
  const x = startX + (restX - startX) * part;
  const [, y] = pointOn(link, x + (width / 2) * part);
  const bounce = order.fate === 'refused' ? 1 - Math.abs(1 - 2 * scene.pen.tween(now.atMs - order.atMs, 600)) : 0;
  drawTag(scene, text, toneOf(order, scene), [x - 18 * bounce, y, 'middle'], ownSize ?? size);
}

/** @returns the time since any price was set; undefined until a price is overdue. */
function silenceOf({ now }: Scene, { orders, everyMs }: ElectionBoard): number | undefined {
  const last = pricesIn(orders).findLast((order) => hasHappened(order, now));
  return last && now.atMs - last.atMs >= 1.5 * everyMs ? now.atMs - last.atMs : undefined;
}

function drawSilence(scene: Scene, election: ElectionBoard): void {
  const { plan } = scene;
  const silenceMs = silenceOf(scene, election);
  if (silenceMs === undefined) return;
  const [upper, lower] = election.candidates.slice(-2).map((who) => frameOf(scene, who));
  const length = formatRoughDuration(Math.round(silenceMs / 1000) * 1000);
  const y = (centreOf(upper!)[1] + centreOf(lower ?? upper!)[1]) / 2;
  const text = `${plan.isTight ? 'no price' : 'no new price for'} ${length}`;
  drawTag(scene, text, 'waits', [middleOf(upper!), y, 'middle'], plan.isTight ? 13 : 15);
}
