import { expect, test } from 'vitest';
import { parseDecision } from '../../core/scenario/decision.ts';
import { isServer } from '../../core/scenario/faults.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import orphanLock from '../orphan-lock/lesson.ts';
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

test.each([
  ['gone-for-good', session, 'as-written'],
  ['handed-on', orphanLock, 'corrected'],
])('%s is unknown if only the server saw what became of a killed client', (id, lesson, name) => {
  const variant = variantOf(lesson, name);
  const trace = play(lesson, { ...choicesOf(lesson, variant), decisions: [parseDecision('kill:ana@900')!] });
  const { claims } = compareLessonRuns(lesson, variant, trace, withoutServers(trace));
  expect(claims.find((claim) => claim.id === id)).toMatchObject({ simulated: 'holds', real: 'unknown' });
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
