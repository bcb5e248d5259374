import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gateHeadline, tellExcess, tellFalseBelief } from '../../check/gate-story.ts';
import { accountOf, byTime, type Gate, replacementsIn, worstOf } from './account.ts';
import { turnsIn } from './line.ts';

const period = (who: string, from: number, to: number, more = {}) =>
  byTime({ who, key: who, fromMs: 1000 * from, toMs: 1000 * to, ...more });
const gate: Gate = { path: '/gate', kind: 'semaphore', permits: 2 };
const lock: Gate = { path: '/job', kind: 'lock', permits: 1 };

test('the process whose permit is gone is named, and not those who hold theirs rightly', () => {
  const rightly = [period('w2', 1, 9), period('w3', 4, 6), period('w4', 6, 8)];
  const account = accountOf({
    gate,
    grants: [period('w1', 0, 4), ...rightly],
    beliefs: [period('w1', 0, 9.4), ...rightly],
    hasAllGrants: true,
  });
  expect(account.falseBeliefs.map((belief) => tellFalseBelief(account, belief))).toEqual([
    'w1 wrongly believed for 5.4 s that it held a permit of /gate. Meanwhile, w2, w3 and w4 each held a permit, so the limit of 2 was exceeded.',
  ]);
  expect(account.excesses).toMatchObject([{ fromMs: 4000, toMs: 8000 }]);
  expect(tellExcess(account, account.excesses[0]!)).toBe(
    'w1, w2 and w3 claimed the 2 permits of /gate at the same time, and w1 was wrong.',
  );
});

test('a false belief lasts over every later turn, and one that met another holder is told before a longer one', () => {
  const rightly = [period('bo', 2, 3), period('cy', 5, 6)];
  const account = accountOf({
    gate: lock,
    grants: [period('ana', 0, 2), ...rightly, period('dee', 10, 11)],
    beliefs: [period('ana', 0, 9.2), ...rightly, period('dee', 10, 30)],
    hasAllGrants: false,
  });
  expect(gateHeadline(account)).toBe('ana wrongly believed for 7.2 s that it held /job');
  expect(worstOf(account.falseBeliefs)!.meanwhile).toEqual(['bo', 'cy']);
  expect(tellFalseBelief(account, account.falseBeliefs[1]!)).toMatch(/no other client is known to have held the lock/);
});

test('nobody is blamed for an excess unless a grant is known to have ended', () => {
  const all = [period('w1', 0, 9), period('w2', 1, 9), period('w3', 4, 6)];
  const account = accountOf({ gate, grants: all, beliefs: all, hasAllGrants: false });
  expect(tellExcess(account, account.excesses[0]!)).toMatch(/for 2 s\. Nothing shows which of them was wrong\.$/);
});

test('readers exclude a writer, but not each other', () => {
  const all = [period('r1', 0, 9, { isShared: true }), period('r2', 1, 9, { isShared: true }), period('w', 4, 6)];
  const { excesses } = accountOf({ gate: lock, grants: all, beliefs: all, hasAllGrants: true });
  expect(excesses).toMatchObject([{ fromMs: 4000, toMs: 6000 }]);
});

test.each([
  ['one of two holders never released', [true, false], ['w1']],
  ['neither released, so either may have lost its permit', [true, true], []],
])('a third grant of two permits dates a loss if %s', (_, [first, second], replaced) => {
  const grants = [
    period('w1', 0, 9, { isEndUndated: first }),
    period('w2', 1, 9, { isEndUndated: second }),
    period('w3', 4, 6),
  ];
  expect([...replacementsIn(grants, 2, (grant) => grants.indexOf(grant)).keys()].map(({ who }) => who)).toEqual(
    replaced,
  );
});

test('in generated lines, the account agrees with a count at every instant', () => {
  const contender = fc.record({ stays: fc.integer({ min: 1, max: 12 }), lingers: fc.constantFrom(0, 0, 1, 5) });
  const property = fc.property(
    fc.integer({ min: 1, max: 3 }),
    fc.array(contender, { maxLength: 8 }),
    (permits, all) => {
      const line = all.map((own, at) => ({ ...own, sequence: at, who: `w${at}`, goneAt: at + own.stays + at / 100 }));
      const changes = line
        .flatMap((own) => [
          { contender: own, at: own.sequence, joins: true },
          { contender: own, at: own.goneAt, joins: false },
        ])
        .sort((a, b) => a.at - b.at);
      const turns = turnsIn(changes, () => permits);
      const grants = turns.map(({ contender: { who }, from, to }) => period(who, from.at, to!.at));
      const beliefs = turns.map(({ contender: own, from }) => period(own.who, from.at, own.goneAt + own.lingers));
      const account = accountOf({ gate: { ...gate, permits }, grants, beliefs, hasAllGrants: true });
      for (let at = 0.5; at < 30; at++) {
        const now = (periods: readonly { who?: string; fromMs: number; toMs: number }[]) =>
          periods.filter(({ fromMs, toMs }) => fromMs <= 1000 * at && 1000 * at < toMs).map(({ who }) => who);
        const present = line.filter(({ sequence, goneAt }) => sequence <= at && at < goneAt).map(({ who }) => who);
        expect(now(grants)).toEqual(present.slice(0, permits));
        expect(new Set(now(account.falseBeliefs))).toEqual(
          new Set(now(beliefs).filter((who) => !present.includes(who!))),
        );
        expect(now(account.excesses).length).toBe(Number(now(beliefs).length > permits));
      }
    },
  );
  fc.assert(property, { seed: 1, numRuns: 100 });
});
