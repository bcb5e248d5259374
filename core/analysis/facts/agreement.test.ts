/** A check, a figure, an outcome and a verdict are four views of the same facts, so they name the same instants. */
import { describe, expect, test } from 'vitest';
import { lateWrite, twoHolders } from '../../../lessons/kit/outcome/locks.ts';
import { whatHappened } from '../../../lessons/kit/outcome/outcome.ts';
import { beliefsApart, mutualExclusion } from '../check/mutual-exclusion.ts';
import type { Check } from '../check/verdict.ts';
import { writesInOrder } from '../check/writes-in-order.ts';
import { run } from '../../authoring/language/index.ts';
import { headlineOf } from '../../authoring/language/judge/verdict.ts';
import { beliefsOf } from './beliefs.ts';
import { excessesOf } from './gate/account.ts';
import { stepsOf } from './steps.ts';
import { isLate, writesOf } from './writes.ts';
import { grantsOf } from './holdings.ts';

describe.each([
  ['a ZooKeeper lock', 'take /lock', /^held$/],
  ['a lease, which is held in substates', 'take /lock with a TTL of 10 s', /^held\./],
])('with %s', (_lock, take, heldState) => {
  const played = run(
    `ana and bo ${take}, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write\nexpect a false holder`,
  );
  const [{ trace }, figure] = [played.run!, played.figure!];
  const outcome = whatHappened({ outcome: [twoHolders, lateWrite] }, trace);
  const citedMs = (check: Check) => trace.records[check(trace).records![0]!]!.atMs;

  test('all see the same overlap', () => {
    const [overlap, ...more] = excessesOf(beliefsOf(trace, 'lock'));
    const { fromMs, toMs } = overlap!;
    expect(stepsOf(trace, 'bo/lock').find(({ seq }) => seq === overlap!.beliefs[1]!.seq)!.to).toMatch(heldState);
    expect([overlap!.beliefs.map(({ who }) => who), more]).toEqual([['ana', 'bo'], []]);
    expect([citedMs(mutualExclusion()), citedMs(beliefsApart('lock'))]).toEqual([fromMs, fromMs]);
    expect(figure.bands).toMatchObject([{ fromMs: Math.round(fromMs), toMs: Math.round(toMs) }]);
    expect(outcome.facts[0]).toMatchObject({ is: 'open', atMs: Math.round(fromMs) });
    // Ana's belief is false from the moment she loses the lock, which is before Bo learns that he has it.
    const wrong = figure.lanes.find(({ id }) => id === 'ana')!.spans.find((span) => span.wrong)!;
    expect(Math.round(played.judged![1]!.atMs!)).toBe(wrong.fromMs);
    expect(wrong.fromMs).toBeLessThan(fromMs);
  });

  test('all see the same late write', () => {
    const [late, ...more] = writesOf(trace).filter(isLate);
    const { atMs } = late!;
    expect([late!.who, late!.lateAfter, more]).toEqual(['ana', 'bo', []]);
    expect([citedMs(writesInOrder), played.judged![0]!.atMs]).toEqual([atMs, atMs]);
    expect(figure.arrows.filter(({ tone }) => tone === 'harm')).toMatchObject([{ arrivedMs: Math.round(atMs) }]);
    expect(outcome.facts[1]).toMatchObject({ is: 'harm', atMs: Math.round(atMs) });
    expect([writesInOrder(trace).why, outcome.says]).toEqual(['ana writes over bo', 'Ana writes over Bo, at 22 s.']);
    expect(headlineOf(played)).toMatchObject({ lead: 'True.', detail: 'Ana writes the report over Bo’s, at 22 s.' });
  });
});

test('a write is late by the order of the grants, even if its writer was the last to learn of its grant', () => {
  const text = 'ana and bo take the lock on etcd, work 4.5 s, write the report\n0.2 s: partition ana for 10.5 s';
  const { run: view, figure, judged } = run(`${text}\nexpect a late write`);
  expect(grantsOf(view!.trace).map(({ who }) => who)).toEqual(['bo', 'ana']);
  expect([writesInOrder(view!.trace).verdict, judged![0]!.holds]).toEqual(['broken', true]);
  expect(figure!.arrows.filter(({ tone }) => tone === 'harm')).toMatchObject([{ from: 'ana' }]);
});
