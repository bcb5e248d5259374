import { describe, expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { searchFixture, searchOf } from '../fixtures/search-of.ts';
import { keepCounterexample, replayCounterexample } from './replay.ts';

const seat = `const mia = participant('Mia', { hasSeat: false });
const db = store('DB', { seats: 1 });
const noor = participant('Noor', { hasSeat: false });
async function book(me) {
  const seats = await db.get('seats');
  if (seats < 1) return;
  await db.set('seats', seats - 1);
  me.hasSeat = true;
}
at(0, mia, book);
at('2s', noor, book);
claim.always('One seat.', () => !(mia.hasSeat && noor.hasSeat));`;

/** Its starts can't move, so it takes a late message to break it. */
const lateSeat = `${seat}\nassume({ startAt: false, pause: false, partition: false, kill: false });`;

const searches = new Map<string, ReturnType<typeof searchOf>>();

/** @returns the heading of the replayed run, or why there is none. */
async function replayed(source: string, edited: string): Promise<string | undefined> {
  if (!searches.has(source)) searches.set(source, searchOf(source));
  const { counterexample } = await searches.get(source)!;
  const kept = structuredClone(keepCounterexample(await designOf(source), counterexample!));
  const replay = replayCounterexample(await designOf(edited), kept);
  if (replay?.outcome === 'breaks') return replay.counterexample.heading;
  return replay?.outcome === 'survives' ? replay.heading : replay?.outcome;
}

const reversed = (source: string, from: number, count: number): string => {
  const lines = source.split('\n');
  return lines.toSpliced(from, count, ...lines.slice(from, from + count).reverse()).join('\n');
};

describe.each([
  ['a moved start', seat, 'if Noor starts at 0 s instead of 2 s.'],
  ['a late message', lateSeat, 'if DB’s reply to Mia’s “GET seats” is 2 s late.'],
])('%s', (_kind, source, how) => {
  test.each([
    ['a comment and blank lines', `// Fixed!\n\n\n${source}`],
    ['a renamed variable', source.replaceAll('noor', 'second')],
    ['participants in another order', reversed(source, 0, 3)],
    ['starts in another order', reversed(source, 9, 2)],
    ['a new participant', `participant('Zoe');\n${source}`],
    ['a reworded claim', source.replace('One seat.', 'Sold once.')],
  ])('still breaks it after %s', async (_edit, edited) => {
    expect(await replayed(source, edited)).toBe(`It breaks ${how}`);
  });

  test('follows a renamed participant', async () => {
    const rename = (text: string): string => text.replace('Mia', 'Ana').replace('Noor', 'Bo');
    expect(await replayed(source, rename(source))).toBe(rename(`It breaks ${how}`));
  });

  test('is survived by a repair', async () => {
    const repaired = source.replace(
      "await db.set('seats', seats - 1);",
      "if (!(await db.set('owner', me, { ifAbsent: true }))) return;",
    );
    expect(await replayed(source, repaired)).toMatch(/^It survives even if /);
    const tidied = repaired.replaceAll('noor', 'second').replace('mia.hasSeat &&', 'mia.hasSeat /* first */\n  &&');
    expect(await replayed(source, tidied)).toMatch(/^It survives even if /);
  });

  test('is not survived by deleting the claim', async () => {
    expect(await replayed(source, source.replace(/claim.*/, ''))).toBe('unclaimed');
  });

  test('is not survived by loosening the claim, or a constant that it reads', async () => {
    expect(await replayed(source, source.replace('mia.hasSeat &&', 'mia.hasSeat && !mia.hasSeat &&'))).toBe(
      'claimChanged',
    );
    const limited = `const most = 1;\n${source.replace('!(mia.hasSeat && noor.hasSeat)', '!!mia.hasSeat + !!noor.hasSeat <= most')}`;
    expect(await replayed(limited, limited.replace('most = 1', 'most = 2'))).toBe('claimChanged');
  });

  test('says nothing of a design that fails as written, or of another design', async () => {
    expect(await replayed(source, source.replace('seats < 1', 'false'))).toBeUndefined();
    expect(await replayed(source, "at(0, participant('A'), () => note('Hi'));")).toBe('inapplicable');
  });
});

test('a start or a message that is gone makes it inapplicable', async () => {
  expect(await replayed(seat, seat.replace("at('2s', noor, book);", ''))).toBe('inapplicable');
  expect(await replayed(lateSeat, lateSeat.replace('at(0, mia, book);', ''))).toBe('inapplicable');
});

test('an assumption that rules it out is no repair', async () => {
  expect(await replayed(seat, lateSeat)).toBe('assumedAway');
});

test('a replay that exceeds a limit has no verdict', async () => {
  const spinning = seat.replace('me.hasSeat = true;', 'while (me === noor) {}\n  me.hasSeat = true;');
  expect(await replayed(seat, spinning)).toBe('unjudged');
});

test.each(['deadlock', 'reordered-events', 'incr-then-expire'])('%s replays as it was found', async (name) => {
  const source = searchFixture(name);
  expect(await replayed(source, source)).toBe((await searches.get(source)!).counterexample!.heading);
});
