import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { seed as firstSeed } from '../../../../e2e/suite/seed.ts';
import { run } from '../index.ts';
import { additions, choicesAt, controlsIn, stepNumber } from './index.ts';

/** `ZOOTROPE_PRESSES=2000` for a long walk. */
const presses = Number(process.env['ZOOTROPE_PRESSES'] ?? sampled(36));
const starts = additions('', 'participant');

/** Park and Miller's generator. */
function picker(seed: number) {
  let state = seed * 7919;
  return <T>(items: readonly T[]): T | undefined => items[(state = (state * 48_271) % 2_147_483_647) % items.length];
}

function press(text: string, pick: ReturnType<typeof picker>): string {
  if (pick([true, false, false])) {
    const kind = pick(['fault', 'expect', 'participant', 'setting'] as const)!;
    return pick(additions(text, kind))?.text ?? text;
  }
  const { from, kind } = pick(controlsIn(text))!;
  if (kind === 'number' && pick([true, true, false])) return stepNumber(text, from, pick([-100, -5, -1, 1, 5, 30])!);
  return pick(choicesAt(text, from))?.text ?? text;
}

test.each(starts.map((start, at) => ({ ...start, seed: at + firstSeed })))(
  'every text on a random walk from “$label” runs',
  { timeout: 2000 * presses },
  ({ text: first, seed }) => {
    const pick = picker(seed);
    let text = first;
    for (let done = 0; done < presses / starts.length;) {
      const next = press(text, pick);
      if (next === text) continue;
      expect.soft(() => expect(run(next).diagnostics).toEqual([]), next).not.toThrow();
      text = ++done % 25 === 0 ? first : next;
    }
  },
);
