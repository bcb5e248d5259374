/**
 * Generated texts with several faults must agree with their own traces. For a thorough run:
 *
 *   ZOOTROPE_SEED=$RANDOM ZOOTROPE_TEXTS=400 npx vitest run core/authoring/language/overlapping-faults
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { faultIntervals, outagesOf } from '../../analysis/facts/faults.ts';
import { joinIntervals } from '../../analysis/facts/intervals.ts';
import { type Interval, type Step, stepsOf, stepsWith } from '../../analysis/facts/steps.ts';
import { replay } from '../../kernel/replay.ts';
import { stepProblems } from '../../pictures/fixtures/step-problems.ts';
import type { Lane } from '../../pictures/timeline/timeline.ts';
import {
  type GeneratedFault,
  generatedFaults,
  periodsOf,
  simplified,
} from '../../simulator/sim/fixtures/generated-faults.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { run, type TextRun } from './index.ts';
import { sequenceOfText, stageOfText } from './stage.ts';

interface Family {
  /** The lines besides the generated faults. */
  lines: string[];
  targets: string[];
  kinds: string[];
  /** Pairs of expectations that exclude each other. */
  opposites: [string, string][];
  /** An event from which the faults can count. */
  event?: string;
}

const clients = ['ana', 'bo'];
const kinds = ['kill', 'kill', 'pause', 'pause', 'partition', 'cut'];
const events = (...verbs: string[]) =>
  verbs.flatMap((verb) => clients.map((who): [string, string] => [`${who} ${verb}`, `${who} never ${verb}`]));
const counts = (...things: string[]) => things.map((thing): [string, string] => [`a ${thing}`, `no ${thing}`]);

const lockFamily = (targets: string[], ...settings: string[]): Family => ({
  lines: [...settings, 'ana and bo take the lock, work 5 s, write the report'],
  targets,
  kinds,
  opposites: [...events('holds the lock', 'is done', 'loses the lock'), ...counts('late write', 'false holder')],
  event: 'ana holds the lock',
});

const twoLocksFamily = (...lines: string[]): Family => ({
  lines,
  targets: [...clients, 'server-1'],
  kinds,
  opposites: [...counts('deadlock'), ...events('is done')],
});

const families: Record<string, Family> = {
  'an election': {
    lines: ['ana and bo stand for leader', '45 s: kill ana'],
    targets: [...clients, 'server-1'],
    kinds,
    opposites: [...events('leads', 'expires'), ...counts('false leader')],
    event: 'ana leads',
  },
  'a lock on ZooKeeper': lockFamily([...clients, 'server-1']),
  'a lock on three servers': lockFamily(['ana', 'server-1', 'server-3'], '3 servers'),
  ...Object.fromEntries(
    ['Redis', 'etcd', 'Kubernetes', 'Postgres'].map((name) => [`a lock on ${name}`, lockFamily(clients, `on ${name}`)]),
  ),
  'a registration': {
    lines: ['ana registers /services/ana'],
    targets: ['ana', 'server-1'],
    kinds,
    opposites: [['ana is listed at the end', 'ana is missing at the end']],
  },
  calls: {
    lines: ['web calls api every 2 s, gives up after 1 s'],
    targets: ['api'],
    kinds: ['kill', 'pause', 'partition'],
    opposites: counts('failed call', 'failed call after 28 s'),
  },
  'two locks in opposite orders': twoLocksFamily(
    'ana takes /a, works 2 s, takes /b',
    'bo takes /b, works 2 s, takes /a',
  ),
  'a deadlock that begins after the faults': twoLocksFamily(
    'ana takes /a, works 40 s, takes /b',
    '30 s: bo takes /b, works 40 s, takes /a',
  ),
  'a wait for a second lock': twoLocksFamily('bo takes /b, works 30 s', '0.5 s: ana takes /a, takes /b, works 1 s'),
};

const faultsEndMs = 26_000;
const numRuns = Number(process.env['ZOOTROPE_TEXTS'] ?? sampled(25, 4));

/** @param event the faults count from it, instead of from the start of the run. */
function textOf({ lines, opposites }: Family, faults: readonly GeneratedFault[], event?: string): string {
  const faultLines = faults.map(
    ({ who, kind, fromMs, toMs }) =>
      `${fromMs} ms${event ? ` after ${event}` : ''}: ${kind} ${who} for ${toMs - fromMs} ms`,
  );
  return [...lines, ...faultLines, ...opposites.flat().map((claim) => `expect ${claim}`)].join('\n');
}

function play(text: string, draws = false): Required<TextRun> {
  const played = run(text, { draws });
  expect(played.diagnostics).toEqual([]);
  return played as Required<TextRun>;
}

function holds({ judged }: Required<TextRun>, claim: string): boolean | undefined {
  return judged.find(({ text }) => text.trim() === `expect ${claim}`)?.holds;
}

/** A fault in a text begins a microsecond after its time. */
function inWholeMs({ fromMs, toMs }: Interval): Interval {
  return { fromMs: Math.round(fromMs), toMs: Math.round(toMs) };
}

function unionOf(intervals: readonly Interval[]): Interval[] {
  return joinIntervals(intervals.map(inWholeMs).sort((a, b) => a.fromMs - b.fromMs));
}

function expectFaultsToTakeEffect(trace: Trace, faults: readonly GeneratedFault[], who: string): void {
  const activity = trace.records.filter(
    ({ kind, actor }) => ['step', 'send', 'arrive'].includes(kind) && participantOf(actor) === who,
  );
  for (const kind of ['kill', 'pause'] as const) {
    const periods = periodsOf(faults, who, kind);
    const intervals = faultIntervals(trace, kind, who).filter(({ fromMs }) => fromMs < faultsEndMs);
    expect(intervals.map(inWholeMs), `the ${kind}s of ${who}`).toEqual(periods);
    const isStopped = (atMs: number) => periods.some(({ fromMs, toMs }) => atMs > fromMs + 0.01 && atMs < toMs);
    expect(activity.filter(({ atMs }) => isStopped(atMs))).toEqual([]);
  }
}

function expectServiceOutages(trace: Trace, faults: readonly GeneratedFault[]): void {
  const outages = outagesOf(trace, 'service');
  expect(outages.filter(({ how }) => how === 'broke').map(inWholeMs)).toEqual(periodsOf(faults, 'api', 'kill'));
  expect(unionOf(outages)).toEqual(unionOf(simplified(faults)));
}

function lastStepOf(trace: Trace, address: string, beforeSeq = Infinity): Step | undefined {
  return stepsOf(trace, address).findLast(({ seq }) => seq < beforeSeq);
}

/** @returns the address of the lock that a client's program has asked for last. */
function askedLock(trace: Trace, who: string, beforeSeq = Infinity): string {
  const asked = stepsWith(trace, 'acquire', `${who}/errand`).findLast(({ seq }) => seq < beforeSeq)!;
  return String(asked.effects.find(({ type }) => type === 'acquire')!['to']);
}

/** A program stops waiting only because of the very lock that it has asked for. */
function expectGrantsOfAskedLocks(trace: Trace): void {
  for (const { actor, seq, cause, from, to, effects, event } of stepsOf(trace, 'errand'))
    if (from === 'waiting' && event.type === 'held' && (to !== from || effects.length > 0))
      expect(trace.records[cause!]!.actor).toBe(askedLock(trace, participantOf(actor), seq));
}

/** Whether each client ends up waiting for a lock that the other's lock machine holds. */
function endsInDeadlock(trace: Trace): boolean {
  return clients.every((who, at) => {
    if (lastStepOf(trace, `${who}/errand`)?.to !== 'waiting') return false;
    return lastStepOf(trace, askedLock(trace, who).replace(who, clients[1 - at]!))?.to === 'held';
  });
}

function expectVerdictsToMatchTrace(played: Required<TextRun>, { opposites }: Family): void {
  const { trace } = played.run;
  for (const [claim, opposite] of opposites) expect(holds(played, claim) && holds(played, opposite), claim).toBe(false);
  const witnesses = { leads: stepsWith(trace, 'lead'), 'holds the lock': stepsWith(trace, 'held') };
  for (const [verb, steps] of Object.entries(witnesses))
    for (const { actor } of steps) expect(holds(played, `${participantOf(actor)} ${verb}`), verb).not.toBe(false);
  if (holds(played, 'a deadlock') === undefined) return;
  expect(holds(played, 'a deadlock'), 'a deadlock').toBe(endsInDeadlock(trace));
  const { bands, endMs } = played.figure;
  expect(bands.some(({ label, toMs }) => label === 'deadlock' && toMs >= endMs)).toBe(endsInDeadlock(trace));
}

/** Compares the faults that a client's lane shows with those that hit the client. */
function expectLaneToShow(lane: Lane, faults: readonly GeneratedFault[], endMs: number): void {
  const marks = [...(lane.faults ?? []), ...lane.spans.filter(({ look }) => look === 'gap')];
  const drawn = (label: RegExp) =>
    unionOf(marks.filter((mark) => label.test(mark.label ?? '') && mark.fromMs < faultsEndMs));
  const expected = (...types: string[]) =>
    unionOf(types.flatMap((type) => periodsOf(faults, lane.id, type)))
      .filter(({ fromMs }) => fromMs < endMs)
      .map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, endMs) }));
  expect(drawn(/^frozen/), 'frozen').toEqual(expected('pause'));
  expect(drawn(/^(down|killed)/), 'down').toEqual(expected('kill'));
  expect(drawn(/^cut off/), 'cut off').toEqual(expected('partition', 'cut'));
}

function expectPicturesToMatchFaults(played: Required<TextRun>, faults: readonly GeneratedFault[]): void {
  const { lanes, endMs } = played.figure;
  const stage = stageOfText(played)!;
  // The partition of a lone server cuts off all of its clients.
  const isOfAll = ({ who, kind }: GeneratedFault) =>
    who === 'server-1' && kind === 'partition' && played.script.settings.servers === undefined;
  const ofClients = faults.flatMap((fault) => (isOfAll(fault) ? clients.map((who) => ({ ...fault, who })) : fault));
  for (const lane of lanes.filter(({ id }) => clients.includes(id))) {
    expectLaneToShow(lane, ofClients, endMs);
    const { condition } = stage.boxes.find(({ id }) => id === lane.id)!;
    expect(condition.findLast(([atMs]) => atMs < faultsEndMs + 1)?.[2] ?? null).toBeNull();
  }
  expect(stepProblems(stage, played.run.trace)).toEqual([]);
  const everything = JSON.stringify([played.figure, sequenceOfText(played), played.judged]);
  expect(everything).not.toMatch(/NaN|undefined|Infinity|\[object/);
}

describe.each(Object.entries(families))('several faults in a text about %s', (_, family) => {
  const generated = generatedFaults(family.targets, family.kinds, faultsEndMs);

  function forAll(check: (faults: GeneratedFault[]) => void): void {
    fc.assert(fc.property(generated, check), { numRuns });
  }

  test('the run, the verdicts and the pictures agree with the faults and with each other', { timeout: 0 }, () => {
    forAll((faults) => {
      const played = play(textOf(family, faults), true);
      const { trace } = played.run;
      if (family.targets.includes('api')) expectServiceOutages(trace, faults);
      else for (const who of family.targets) expectFaultsToTakeEffect(trace, faults, who);
      expectGrantsOfAskedLocks(trace);
      expectVerdictsToMatchTrace(played, family);
      expectPicturesToMatchFaults(played, faults);
      expect(replay(trace, played.setup.actors).records).toEqual(trace.records);
    });
  });

  test('the order of the lines changes nothing in the trace', { timeout: 0 }, () => {
    forAll((faults) => {
      for (const event of new Set([undefined, family.event])) {
        const recordsOf = (list: GeneratedFault[]) => play(textOf(family, list, event)).run.trace.records;
        expect(recordsOf(faults.toReversed())).toEqual(recordsOf(faults));
      }
    });
  });

  test('faults that overlap have the verdicts of their union', { timeout: 0 }, () => {
    forAll((faults) => {
      const verdictsOf = (list: GeneratedFault[]) =>
        play(textOf(family, list)).judged.map(({ text, holds }) => [text, holds]);
      expect(verdictsOf(faults)).toEqual(verdictsOf(simplified(faults)));
    });
  });
});
