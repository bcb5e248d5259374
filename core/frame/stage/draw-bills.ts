import type { Bill } from '../../facts/bills.ts';
import { type Box, px } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { markOf, mix } from './pen.ts';
import { stack } from './plan-across.ts';
import { divide } from './plan.ts';
import { centreOf, frameOf, type Scene } from './scene.ts';
import type { PartOf } from './stage.ts';
import { hasHappened } from './track.ts';

/** A letterbox for each customer. Each bill flies in from its sender, and bears the sender's letter. */
export function drawBills(scene: Scene, { customers, bills, closed }: PartOf<'bills'>, room: Box): void {
  const cells = (room.height > room.width ? stack : divide)(room, Array<number>(customers).fill(1), 5);
  for (const [index, cell] of cells.entries()) {
    const own = bills.filter((bill) => bill.customer === index + 1 && hasHappened(bill, scene.now));
    const count = own.filter(({ isDropped }) => !isDropped).length;
    const tone = count === 1 ? 'holds' : count > 1 || hasHappened(closed, scene.now) ? 'harm' : undefined;
    const hasPortrait = cell.width > 110;
    const [middle, y] = centreOf(cell);
    const x = middle + (hasPortrait ? 16 : 0);
    const half = Math.min(19, cell.width / 4 - 3, cell.height / 2.4);
    const hasWord = tone && (count === 0 || cell.height >= 46);
    scene.pen.rect(tone ? `ground ${tone}` : 'paper', cell, 7);
    if (hasPortrait || !tone) drawCustomer(scene, [hasPortrait ? cell.x + 20 : x, y], tone ?? 'done');
    const word = ['no bill', '1 bill'][count] ?? `${count} bills`;
    if (hasWord) scene.pen.text(`strong ${tone}`, [x, count ? y + half * 0.66 + 1 : y], word);
    for (const [nth, bill] of own.entries())
      drawBill(scene, bill, [x + (2 * nth + 1 - own.length) * (half + 2), y - (hasWord ? 8 : 0)], half);
  }
}

function drawCustomer({ pen }: Scene, [x, y]: Point, tone: string): void {
  pen.dot(`pale ${tone}`, [x, y - 5], 5);
  pen.path(`pale ${tone}`, `M${px(x - 9)} ${px(y + 10)}a9 9 0 0 1 18 0z`);
}

function drawBill(scene: Scene, { who, atMs, isSecond, isDropped }: Bill, place: Point, half: number): void {
  const { pen } = scene;
  const [x, y] = mix(centreOf(frameOf(scene, who)), place, pen.tween(scene.now.atMs - atMs, 450));
  const box = { x: x - half, y: y - half * 0.66, width: 2 * half, height: half * 1.32 };
  pen.rect(isDropped ? 'dashed done' : `solid ${isSecond ? 'harm' : 'holds'}`, box, 3);
  pen.text(isDropped ? 'struck' : 'strong onpill', [x, y], markOf(scene.stage, who).letter);
}
