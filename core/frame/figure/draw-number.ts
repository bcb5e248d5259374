import { isInside, touch, type Box } from './shape.ts';
import { placeText, rect, type Sheet } from './sheet.ts';

const chip = { width: 20, height: 19, size: 13 };

/** A fencing number, on a chip that looks the same on the lock and in flight. @returns whether there was room for it. */
export function drawNumber(
  sheet: Sheet,
  number: number,
  centres: readonly (readonly [number, number])[],
  besides: readonly Box[],
  on?: Box,
): boolean {
  for (const [at, y] of centres) {
    const box = { x: at - chip.width / 2, y: y - chip.height / 2, width: chip.width, height: chip.height };
    const isFree = ![...sheet.taken, ...sheet.lines].some((other) => !besides.includes(other) && touch(box, other));
    const isOut = !isInside(box, { x: 0, y: 0, width: sheet.room.width, height: sheet.room.height });
    const isOff = on && (box.x < on.x + 2 || box.x + box.width > on.x + on.width - 2 || box.height > on.height + 1);
    if (!isFree || isOut || isOff || (!on && sheet.bars.some((bar) => touch(box, bar)))) continue;
    rect(sheet, 'fill ink', box, 5);
    placeText(sheet, 'strong onpill', String(number), chip.size, [at, y + 4.7, 'middle']);
    sheet.taken.push(box);
    return true;
  }
  return false;
}
