import { expect, test } from 'vitest';
import { parseDecision } from '../../core/simulator/scenario/decision.ts';
import { isServer } from '../../core/simulator/scenario/faults.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import registration from '../registration/lesson.ts';
import session from '../session/lesson.ts';
import twoHolders from '../two-holders/lesson.ts';
import { compareLessonRuns } from './compare-runs.ts';
import { variantOf } from './model.ts';
import { choicesOf, play, verdicts } from './run.ts';

function withoutServers({ header, records }: Trace): Trace {
  return {
    header: { ...header, world: 'live', vantage: 'client' },
    records: records.filter(({ actor }) => !isServer(actor)),
  };
}

test('that a killed client’s session has ended is unknown without the server’s records', () => {
  const variant = variantOf(session, 'as-written');
  const trace = play(session, { ...choicesOf(session, variant), decisions: [parseDecision('kill:ana@900')] });
  const { claims } = compareLessonRuns(session, variant, trace, withoutServers(trace));
  expect(claims[0]).toMatchObject({ id: 'gone-for-good', simulated: 'holds', real: 'unknown' });
});

test('a healthy run breaks no claim about its end, wherever it is stopped', () => {
  const variant = variantOf(registration, 'corrected');
  const { header, records } = withoutServers(play(registration, choicesOf(registration, variant)));
  const found = records.flatMap((_, count) => verdicts(variant, { header, records: records.slice(0, count) }));
  expect(found.filter(({ verdict }) => verdict === 'broken')).toEqual([]);
});

test('a server that grants a longer session changes the verdict, and is named as the reason', () => {
  const variant = variantOf(twoHolders, 'as-written');
  const run = (knobs?: Knobs) => play(twoHolders, choicesOf(twoHolders, variant, knobs));
  const { agrees, events, reasons } = compareLessonRuns(twoHolders, variant, run(), run({ sessionTimeoutMs: 30_000 }));
  expect(agrees).toBe(false);
  expect(events).toContainEqual({ text: 'Late write', simulatedMs: expect.any(Number), realMs: null });
  expect(reasons[0]).toContain('granted a session timeout of 30 s, not 10 s');
});
