import { expect, test } from 'vitest';
import { xOf } from '../../../core/frame/figure/axis.ts';
import { emptyLane, type Arrow, type Span } from '../../../core/frame/figure/figure.ts';
import { sheetOf } from '../../../core/frame/figure/layout.ts';
import { touch } from '../../../core/frame/figure/shape.ts';
import { afterLane, atArrow, placeButtons } from './button-position.ts';

const arrow = (from: string, to: string, sentMs: number): Arrow => ({
  from,
  to,
  sentMs,
  arrivedMs: sentMs,
  tone: 'calls',
});
const [request, answer] = [arrow('shop', 'bank', 2000), arrow('bank', 'shop', 3000)];

function sheetWith(arrows: Arrow[], untilMs = 4000) {
  const spans: Span[] = [{ fromMs: 0, toMs: untilMs, look: 'bar', tone: 'holds', label: 'works' }];
  const lanes = ['shop', 'bank'].map((id) => ({ ...emptyLane, id, name: id, spans }));
  return sheetOf({ endMs: 10_000, lanes, arrows, bands: [], told: [] }, { width: 800, height: 400 });
}

test('an offer to lose a message belongs at its arrow, counted in the order of sending', () => {
  const arrows = [arrow('shop', 'bank', 8000), request, answer, { ...arrow('shop', 'bank', 4000), label: 'undo' }];
  const { plan } = sheetWith(arrows);
  expect(atArrow(plan, arrows, { from: 'shop', nth: 2 })?.[0]).toBe(xOf(plan.axis, 4000));
  expect(atArrow(plan, arrows, { from: 'shop', nth: 1 })?.[0]).toBe(xOf(plan.axis, 2000));
  expect(atArrow(plan, arrows, { from: 'bank', nth: 2 })).toBeUndefined();
});

test('with room, a button follows its lane’s bar', () => {
  const sheet = sheetWith([]);
  const shop = sheet.plan.places[0]!;
  const { box } = placeButtons(sheet, [{ words: 'Kill it', near: afterLane(sheet.plan, shop, 'Kill it') }])[0]!;
  expect(box.y + box.height / 2).toBe(shop.y + shop.height / 2);
  expect(Math.abs(box.x - xOf(sheet.plan.axis, 4000) - 14)).toBeLessThan(6);
});

test('buttons cover no bar, arrow or label, and not each other', () => {
  const arrows = [request, answer, { ...arrow('shop', 'bank', 9000), label: 'again' }];
  const sheet = sheetWith(arrows, 10_000);
  const wanted = [
    ...sheet.plan.places.map((place) => ({ words: 'Kill it', near: afterLane(sheet.plan, place, 'Kill it') })),
    { words: 'Lose the request', near: atArrow(sheet.plan, arrows, { from: 'shop', nth: 1 })! },
    { words: 'Lose the answer', near: atArrow(sheet.plan, arrows, { from: 'bank', nth: 1 })! },
  ];
  const boxes = placeButtons(sheet, wanted).map(({ box }) => box);
  const all = [...sheet.bars, ...sheet.lines, ...sheet.taken, ...boxes];
  expect(boxes.filter((box) => all.some((other) => other !== box && touch(box, other)))).toEqual([]);
});

test('buttons for two arrows that are close together stay in the order of their arrows', () => {
  const arrows = [request, { ...arrow('shop', 'bank', 2300), label: 'undo' }, arrow('shop', 'bank', 1400)];
  const sheet = sheetWith(arrows, 10_000);
  const wanted = ['Lose the request', 'Lose the undo'].map((words, at) => ({
    words,
    near: atArrow(sheet.plan, arrows.slice(0, 2), { from: 'shop', nth: at + 1 })!,
  }));
  const [first, second] = placeButtons(sheet, wanted);
  expect(first!.box.x).toBeLessThan(second!.box.x);
});
