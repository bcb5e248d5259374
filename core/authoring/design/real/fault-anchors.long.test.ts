import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../../trace/record.ts';
import { faultsRequestedIn } from '../design-scenario.ts';
import { designOf } from '../fixtures/design-of.ts';
import { missedAnchors } from './fault-anchors.ts';
import { FaultScheduler } from './fault-scheduler.ts';
import { judgeRealCase } from './judge-real-case.ts';
import { realPlanOf } from './real-plan.ts';
import { RunMonitor } from './run-monitor.ts';

async function caseOf(work: string, fault: string) {
  const { cases } =
    await designOf(`const app = participant('App'); const db = participant('DB', { n: 0, add() { this.n++; } });
    at(0, app, async () => { ${work} });
    ${fault}
    runUntil('20s');
    claim('It adds.', () => db.n > 0);`);
  return cases[0]!;
}

const once = "await db.add(); await sleep('1s'); await db.add();";
const pause = "at('100ms', () => fault.pause(app, '1s'));";

test.each([0, 400, 1500])('a fault that a real run asks for %i ms late waits for its step', async (lateMs) => {
  const { asWritten } = await caseOf(once, pause);
  const at = asWritten.records.findIndex((record) => faultsRequestedIn(record).length > 0);
  const request = { ...asWritten.records[at]!, atMs: asWritten.records[at]!.atMs + lateMs };
  const scheduler = new FaultScheduler(realPlanOf(asWritten), new RunMonitor(asWritten.plan, [request]));
  expect(scheduler.takeReady(request.atMs)).toEqual([]);
  for (const record of asWritten.records.slice(0, at)) scheduler.note(record);
  expect(scheduler.takeReady(request.atMs)).toMatchObject([{ faults: [{ type: 'pause' }] }]);
});

test('two faults that wait at once are each judged at their own beginning', async () => {
  const { asWritten } = await caseOf(
    "await db.add(); await sleep('200ms'); note('second step');",
    "at('100ms', () => fault.pause(app, '10ms'));\nat('300ms', () => fault.pause(app, '10ms'));",
  );
  const [first, second] = new RunMonitor(asWritten.plan, asWritten.records).faults;
  expect(missedAnchors(asWritten, asWritten.records, [first!, { ...second!, fromMs: first!.fromMs }])).toEqual([]);
});

describe('the verdict of a real run', () => {
  /** The simulation of slower work gives the records that a slow real run would have. */
  async function judged(work: string, slowerWork: string, fault: string) {
    const { records } = (await caseOf(slowerWork, fault)).asWritten;
    const end: TraceRecord = {
      seq: records.length,
      atMs: records.at(-1)!.atMs,
      actor: 'run',
      kind: 'end',
      cause: null,
      why: 'time',
    };
    const { gaps, asWritten } = judgeRealCase(await caseOf(work, fault), [...records, end]);
    return { gaps, holds: asWritten.claims.map(({ holds }) => holds) };
  }

  const passed = { gaps: [], holds: [true] };
  const untested = { gaps: [{ line: 3, says: expect.stringContaining('after App starts to sleep') }], holds: [] };

  test.each([
    "fault.pause(app, '1s')",
    "fault.kill(app, { restartAfter: '1s' })",
    "fault.partition(db, app, '1s')",
    "fault.skew(app, '1h')",
  ])('is “Not tested” if %s never gets its step', async (fault) => {
    const stuck = "fault.delay(db, app, '5s'); await db.add();";
    expect(await judged(once, stuck, `at('100ms', () => ${fault});`)).toMatchObject(untested);
  });

  test('is “Not tested” if only an earlier round of a loop had that step', async () => {
    const rounds = (between: string) => `await db.add(); await sleep('1s'); ${between} ${once}`;
    const fault = "at('1100ms', () => fault.pause(app, '1s'));";
    expect(await judged(rounds(''), rounds("fault.delay(db, app, '5s');"), fault)).toMatchObject(untested);
  });

  test('is “Not tested” if the step comes only after the fault', async () => {
    expect(await judged(once, `fault.delay(db, app, '300ms'); ${once}`, pause)).toMatchObject(untested);
  });

  test('is “Not tested” if the participant has had as many steps, but other ones', async () => {
    expect(await judged(once, 'await db.add(); await db.add();', pause)).toMatchObject(untested);
  });

  test('stands if only the data in the step differs', async () => {
    expect(await judged("await db.add('a', 'b');", "await db.add('b', 'a');", pause)).toEqual(passed);
  });

  test('stands if the step comes in time', async () => {
    expect(await judged(once, once, pause)).toEqual(passed);
  });

  test('stands if a loop only makes fewer rounds', { tags: 'nightly' }, async () => {
    const loop = (every: string) => `for (;;) { await db.add(); await sleep('${every}'); }`;
    expect(await judged(loop('100ms'), loop('300ms'), "at('10s', () => fault.pause(app, '1s'));")).toEqual(passed);
  });

  test('stands if a fault on a message hits that message late', async () => {
    const slow = "fault.delay(db, app, '5s'); await db.add(); await db.add();";
    expect(await judged(once, slow, "at('100ms', () => fault.duplicate(app, db, '1s'));")).toEqual(passed);
  });
});
