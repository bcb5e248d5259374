import { describe, expect, test } from 'vitest';
import type { FaultDecision } from '../../../core/simulator/scenario/decision.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { variantOf, type Model } from '../model.ts';
import { choicesOf, draw, play } from '../run.ts';
import { locks } from '../../extras/playground/retired/locks.ts';
import { logs } from '../../extras/playground/logs.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { whatHappened } from './outcome.ts';

type Fault = FaultDecision['fault'];

function ran(lesson: Model, variant: string, knobs: Knobs = {}, faults: readonly Fault[] = []) {
  const decisions = faults.map((fault) => ({ type: 'fault', fault }) as const);
  const trace = play(lesson, { ...choicesOf(lesson, variantOf(lesson, variant), knobs), decisions });
  const outcome = whatHappened(lesson, trace);
  const lane = (id: string) => draw(lesson, trace).lanes.find((lane) => lane.id === id)!;
  return { ...outcome, trace, lane, said: outcome.facts.map(({ says }) => says) };
}

const freeze = (process: string, fromMs: number): Fault => ({ type: 'pause', process, fromMs, toMs: fromMs + 20_000 });

describe('two holders', () => {
  test('only the late write is harm', () => {
    expect(ran(twoHolders, 'as-written')).toMatchObject({
      parts: ['Ana writes over Bo,', ' at 22 s.'],
      says: 'Ana writes over Bo, at 22 s.',
      isHarmed: true,
      facts: [
        { says: 'Two holders: yes, for 4.5 s', is: 'open' },
        { says: 'Late write: yes, at 22 s', is: 'harm' },
      ],
    });
  });

  test('a short freeze does none', () => {
    expect(ran(twoHolders, 'as-written', { silenceMs: 5000 })).toMatchObject({
      says: 'No harm done. Bo writes last.',
      isHarmed: false,
      said: ['Two holders: no', 'Late write: no'],
    });
  });

  test('an overlap of a moment has no band', () => {
    const brief = ran(twoHolders, 'as-written', { silenceMs: 10_200 });
    expect(brief.said[0]).toBe('Two holders: only for a moment');
    expect(draw(twoHolders, brief.trace).bands).toEqual([]);
  });

  test('two holders are not called harmless, even if the writes come in order', () => {
    expect(ran(twoHolders, 'as-written', { silenceMs: 12_500 })).toMatchObject({
      says: 'Lucky: two holders at once, but no late write this time.',
      isHarmed: false,
    });
  });

  test('a run that was stopped early promises nothing', () => {
    const { trace } = ran(twoHolders, 'as-written');
    const { says, facts } = whatHappened(twoHolders, { ...trace, records: trace.records.slice(0, 20) });
    expect([says, facts.map(({ is }) => is)]).toEqual(['No harm so far. The run was stopped early.', ['open', 'open']]);
  });

  test('the figure labels a false belief', () => {
    const { spans } = ran(twoHolders, 'as-written').lane('ana');
    const labels = spans.flatMap(({ wrong, label }) => (wrong && label ? [label] : []));
    expect([...new Set(labels)]).toEqual(['thinks it still holds the lock']);
  });

  test('a frozen waiter is hatched, and never wrong', () => {
    const { spans } = ran(twoHolders, 'as-written', { silenceMs: 0 }, [freeze('bo', 2000)]).lane('bo');
    expect(spans.filter(({ says }) => says === 'frozen')).toMatchObject([{ look: 'hatched', tone: 'waits' }]);
    expect(spans.filter(({ wrong }) => wrong)).toEqual([]);
  });
});

describe('the experiments that the playground suggests', () => {
  test.each([300, 2790, 4200])('freezing the holder at %d ms does harm, drawn as harm', (atMs) => {
    const { says, trace } = ran(locks, 'as-written', {}, [freeze('ana', atMs)]);
    expect(says).toMatch(/^Ana writes over Cleo/);
    expect(draw(locks, trace).arrows).toContainEqual(expect.objectContaining({ tone: 'harm', label: 'late write' }));
  });

  const cutFrom = (...others: string[]) => {
    const cut = (other: string): Fault => ({
      type: 'partition',
      between: ['node-1', other],
      fromMs: 5200,
      toMs: 25_000,
    });
    return ran(logs, 'nodes-3', {}, others.map(cut));
  };

  test('a leader that is cut off from everyone decides nothing', () => {
    const { said, lane } = cutFrom('node-2', 'node-3');
    expect(said).toContain('Decided by node 1 while cut off from everyone: nothing');
    expect(said.at(-1)).toMatch(/^Two leaders: yes/);
    expect(lane('node-1').faults?.[0]?.label).toBe('cut off');
  });

  test('one that is cut off from one node goes on, and the figure names that node', () => {
    const { said, lane } = cutFrom('node-2');
    expect(said.join()).toMatch(/cut off from node 2: \d+ commands?, as it still reaches a majority/);
    expect(lane('node-1').faults?.[0]?.label).toBe('cut off from node 2');
  });
});
