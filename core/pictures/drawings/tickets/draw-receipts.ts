import { textWidth } from '../../shapes/shape.ts';
import { cross, type Point } from '../../shapes/canvas.ts';
import { routeOf } from '../../stage/paint/routes.ts';
import {
  arrowhead,
  baseline,
  centreOf,
  clamp,
  fitting,
  frameOf,
  type Scene,
  writeFitting,
} from '../../stage/paint/scene.ts';
import { valueAt } from '../../stage/track.ts';
import { type CountedReceipt, receiptsOn, type StageReceipt } from './data.ts';

/** A message, and the one that led to it. */
const mostReceipts = 2;

/** The latest receipts on each wire. The older one is on top, and grey. */
export function drawReceipts(scene: Scene, all: readonly StageReceipt[]): void {
  const { isAcross } = scene.plan;
  for (const { between, state } of scene.stage.wires) {
    const [from, [x, y], to] = routeOf(scene, ...between);
    const card = frameOf(scene, between[0]);
    const width = isAcross ? Math.abs(to[0] - from[0]) - 10 : card.width;
    const height = isAcross ? card.height : Math.abs(to[1] - from[1]);
    const isRoomy = isAcross || height >= 80;
    const pitch = isRoomy ? 27 : 20;
    // A break takes the middle of an upright wire, which leaves room for one receipt below it.
    const isBroken = !isAcross && valueAt(state, scene.now) === 'cut';
    const count = isBroken ? 1 : clamp(Math.floor(height / pitch), 1, mostReceipts);
    const shown = mostTelling(receiptsOn(all, between, scene.now), count);
    const middle: Point = isAcross ? [x, centreOf(card)[1]] : [centreOf(card)[0], isBroken ? y + pitch : y];
    for (const [index, receipt] of shown.entries()) {
      const at: Point = [middle[0], middle[1] + (index - (shown.length - 1) / 2) * pitch];
      const side = Math.sign(to[0] - from[0]) * (receipt.isReply ? -1 : 1);
      drawReceipt(scene, receipt, at, { room: width, side, isRoomy, isOld: index < shown.length - 1 });
    }
  }
}

/** The latest ones, unless that would push out the last loss. */
function mostTelling(receipts: readonly CountedReceipt[], count: number): CountedReceipt[] {
  const lastLoss = receipts.findLastIndex(({ isLost }) => isLost);
  return lastLoss < 0 || lastLoss >= receipts.length - count
    ? receipts.slice(-count)
    : receipts.slice(lastLoss, lastLoss + count);
}

interface ReceiptStyle {
  room: number;
  /** Across, where it was going: -1 is left. */
  side: number;
  isRoomy: boolean;
  isOld: boolean;
}

/** Like a message that has arrived, it is a hollow pill. */
function drawReceipt(scene: Scene, receipt: CountedReceipt, [x, y]: Point, style: ReceiptStyle): void {
  const { room, side, isRoomy, isOld } = style;
  const { pen, plan } = scene;
  const { isLost, count, short } = receipt;
  const times = count > 1 ? ` ×${count}` : '';
  const margins = isLost ? 30 : 12;
  const size = isLost && isRoomy && textWidth(receipt.text + times, 16, true) + margins <= room ? 16 : 13;
  const text = fitting([receipt.text + times, short + times, short, ''], (room - margins) * 1.12, size, true);
  if (text === '') return;
  const width = Math.min(room, textWidth(text, size, true) + margins);
  const height = isRoomy ? size + 9 : 18;
  const tone = isLost ? 'ink' : isOld ? 'done' : 'calls';
  const left = x - width / 2;
  if (plan.isAcross && !isLost) arrowhead(scene, `solid ${tone}`, [x, y], [x + side * (width / 2 + 6), y], 9);
  pen.rect(`outlined ${tone}`, { x: left, y: y - height / 2, width, height }, height / 2);
  if (isLost) cross(scene, 'line thick round ink', [left + 13, y], 4.5);
  const lettering = { look: tone === 'done' ? '' : `strong ${tone}`, size, width: width - margins };
  writeFitting(scene, [text], [x + (isLost ? 9 : 0), baseline(y, size), 'middle'], lettering);
}
