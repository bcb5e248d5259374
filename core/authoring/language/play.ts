/** Simulates a script until everything that it names has happened, injecting each fault when it is due. */
import { wordsOf } from '../../pictures/timeline/lanes/words-of.ts';
import { faultIntervals } from '../../analysis/facts/faults.ts';
import { grantsOf } from '../../analysis/facts/holdings.ts';
import { stepsOf } from '../../analysis/facts/steps.ts';
import { isLate, writesOf } from '../../analysis/facts/writes.ts';
import { type RunView, viewOf } from '../../pictures/timeline/run-view.ts';
import { canInject, roundToMicros, serverNames, type TimedMessageFault } from '../../simulator/scenario/faults.ts';
import { type Scenario, assembleScenario, startCues } from '../../simulator/scenario/scenario.ts';
import type { Trace } from '../../trace/record.ts';
import { messageEnds, type Setup } from './build/setup.ts';
import type { CutShort } from './judge/cut-short.ts';
import type { NextFault, TimedFault } from './judge/next-fault.ts';
import { faultsOf } from './parse/faults.ts';
import { aftermathMs, limits } from './parse/limits.ts';
import type { ScheduledFault, Script } from './parse/script.ts';
import { grantedSessionsMs, tickOf } from './parse/settings.ts';

export interface Played {
  setup: Setup;
  /** With its faults, each at its time. */
  scenario: Scenario;
  run: RunView;
  injected: readonly TimedFault[];
  /** Faults that wait for something that never happens. */
  idle: readonly ScheduledFault[];
  /** The run tells what happens up to this time: Infinity if nothing is left to happen. */
  coversMs: number;
  /** What keeps it from being longer than that. */
  limit: CutShort['limit'];
  cut?: CutShort;
}

/** Sessions end up to two ticks late, and clients need time to learn of it. */
const expiryMs = (setup: Setup): number => Math.max(5000, 2.5 * tickOf(setup));

const shortestMs = 20_000;

/**
 * Neither `show` nor an expectation has a say in how long the run is.
 *
 * @param leastMs to make it longer than its story.
 */
export function playScript(
  script: Script,
  setup: Setup,
  nextFault: NextFault,
  traceOf: (scenario: Scenario) => Trace,
  leastMs = 0,
): Played {
  const injected = timedFaultsOf(script);
  let idle = script.faults.filter(({ when }) => 'after' in when);
  let drains = false;
  for (let wantedMs = leastMs; ;) {
    const plan = planOf(setup, injected, wantedMs);
    if (drains) plan.endMs = limits.runMs;
    const scenario = scenarioOf(script, plan.setup, injected, plan.endMs);
    const run = runIn(traceOf(scenario), plan.setup);
    const next = nextFault?.(idle, run, plan.setup);
    if (next) {
      // Faults that are due at one instant are injected together, so that the order of their lines can't decide among them.
      const due = idle.flatMap((fault) => nextFault!([fault], run, plan.setup) ?? []);
      const together = due.filter(({ fromMs }) => roundToMicros(fromMs) === roundToMicros(next.fromMs));
      injected.push(...together);
      idle = idle.filter((fault) => !together.some(({ scheduled }) => scheduled === fault));
      continue;
    }
    const cut = cutOf(run, plan, injected);
    if (cut?.limit === 'time' && plan.endMs < limits.runMs) {
      // Calls that still wait need more time, but no more calls.
      if (plan.calls) drains = true;
      else wantedMs = 2 * plan.endMs;
      continue;
    }
    if (wantedMs === 0 && isLateWriteDue(run, setup)) {
      wantedMs = plan.endMs + setup.restMs!;
      continue;
    }
    const coversMs = Math.min(plan.calls?.untilMs ?? Infinity, isQuiet(run) ? Infinity : run.endMs);
    return {
      setup: plan.setup,
      scenario,
      run,
      injected,
      idle,
      coversMs,
      limit: plan.calls?.limit ?? 'time',
      ...(cut && { cut }),
    };
  }
}

/** @returns the faults that name a time, and wait for no event. */
export function timedFaultsOf({ faults }: Script): TimedFault[] {
  return faults.flatMap((scheduled) =>
    'atMs' in scheduled.when ? [{ scheduled, fault: scheduled.fault, fromMs: scheduled.when.atMs }] : [],
  );
}

/** @returns a trace of this text, with the names and state descriptions that verdicts and figures need. */
export function runIn(trace: Trace, { actors, naming, reword }: Setup): RunView {
  const words = wordsOf(actors);
  return viewOf(trace, reword?.(words) ?? words, naming);
}

export const endOfFault = ({ scheduled, fromMs }: TimedFault): number => fromMs + (scheduled.fault.forMs ?? 0);

interface Plan {
  setup: Setup;
  endMs: number;
  /** For callers with a rate: when they stop, when they could at the earliest, and what stops them sooner. */
  calls?: { untilMs: number; neededMs: number; limit: CutShort['limit'] };
}

/** Without `restMs`, a run ends by itself when nothing is left to happen. */
export function planOf(setup: Setup, injected: readonly TimedFault[], leastMs: number): Plan {
  const { calling, restMs, starts } = setup;
  const endAfter = (busyMs: number): number => {
    if (restMs === undefined) return limits.runMs;
    const lastMs = Math.max(busyMs, ...Object.values(starts), ...injected.map(endOfFault));
    return Math.min(limits.runMs, Math.max(shortestMs, leastMs, lastMs + restMs + expiryMs(setup)));
  };
  if (!calling) return { setup, endMs: endAfter(0) };
  const { forMs, neededMs, longestMs } = calling.planFor(injected);
  const untilMs = Math.min(longestMs, Math.max(forMs, leastMs));
  const limit = longestMs < limits.runMs - aftermathMs ? 'calls' : 'time';
  return {
    setup: { ...setup, actors: calling.until(untilMs), callsUntilMs: untilMs },
    endMs: endAfter(untilMs),
    calls: { untilMs, neededMs, limit },
  };
}

/** Leaders that write rarely may need another round: a replaced one has just written, but ahead of its successor. */
function isLateWriteDue({ trace, endMs }: RunView, { holds, restMs }: Setup): boolean {
  if (holds !== 'election' || restMs === undefined) return false;
  const writes = writesOf(trace);
  if (writes.some((write) => isLate(write) || !write.isAccepted)) return false;
  return writes.some(
    ({ atMs, turn }) =>
      atMs > endMs - restMs && grantsOf(trace).some((grant) => grant.turn > turn && grant.step.atMs < atMs),
  );
}

export function isQuiet({ trace }: RunView): boolean {
  const last = trace.records.at(-1);
  return last?.kind === 'end' && last.why === 'quiet';
}

/** @returns what was still to come when the run ended, if anything. */
export function cutOf(run: RunView, { setup, calls }: Plan, injected: readonly TimedFault[]): CutShort | undefined {
  const dueAfter = (atMs: number) =>
    injected.filter((fault) => endOfFault(fault) > atMs).map(({ scheduled }) => scheduled.line);
  const callers = () => Object.keys(setup.starts).map((who) => ({ who, does: 'calls' as const }));
  const atMs = run.endMs;
  if (run.trace.records.length > limits.records)
    return { atMs, limit: 'records', busy: calls ? callers() : busyAt(run, setup), faults: dueAfter(atMs) };
  if (calls && calls.untilMs < calls.neededMs)
    return { atMs: calls.untilMs, limit: calls.limit, busy: callers(), faults: dueAfter(calls.untilMs - aftermathMs) };
  if (isQuiet(run)) return undefined;
  const settleMs = setup.progress?.settleMs ?? setup.restMs ?? 0;
  const faults = dueAfter(atMs - settleMs - expiryMs(setup) + 1);
  const busy = (setup.unanswered ?? busyAt)(run, setup);
  return busy.length + faults.length > 0 ? { atMs, limit: 'time', busy, faults } : undefined;
}

/** Those who work or lead for a set time, and those who wait while something may still change. */
function busyAt({ trace, endMs }: RunView, setup: Setup): CutShort['busy'] {
  const { names, starts, progress, restMs = 0 } = setup;
  if (!progress) return names.filter((who) => starts[who]! + restMs > endMs).map((who) => ({ who, does: 'waits' }));
  const { machine, settleMs, doing } = progress;
  const alive = names.filter((who) => faultIntervals(trace, 'kill', who).every(({ toMs }) => toMs <= endMs));
  const busy = alive.flatMap((who) => {
    const does = doing(who, stepsOf(trace, `${who}/${machine}`).at(-1)?.to ?? 'idle');
    return does ? [{ who, does }] : [];
  });
  const topOf = (state: string | null) => state?.split('.')[0];
  const changedMs = stepsOf(trace, machine).findLast(({ from, to }) => topOf(from) !== topOf(to))?.atMs ?? 0;
  const mayChange = Math.max(changedMs, ...Object.values(starts)) + settleMs + expiryMs(setup) > endMs;
  return mayChange || busy.some(({ does }) => does !== 'waits') ? busy : [];
}

export function scenarioOf(
  { settings }: Script,
  setup: Setup,
  injected: readonly TimedFault[],
  endMs: number,
): Scenario {
  const { latencyMs = 10, servers = 1 } = settings;
  const isOfMessage = ({ fault }: { fault: ScheduledFault['fault'] }) => canInject('simulator', fault.type, 'message');
  const inOrder = withTotalJumps(inFixedOrder(injected, setup));
  const done = inOrder
    .filter((fault) => !isOfMessage(fault))
    .map(({ fault, fromMs }) => {
      const hangs = fault.type === 'hang' ? fault.targets : [];
      const program = (who: string) => `${who}/${setup.jobs ? 'errand' : 'caller'}`;
      const cues = hangs.map((who) => ({ atMs: fromMs + 0.001, to: program(who), event: { type: 'hang' } }));
      return { cues, ...(setup.inject?.(fault, fromMs, inOrder) ?? { faults: faultsOf(fault, fromMs, servers) }) };
    });
  const scenario = assembleScenario({
    actors: setup.actors,
    ensemble: { servers: servers as 1 | 3 | 5, tickTimeMs: tickOf(settings), timeoutsMs: grantedSessionsMs(settings) },
    // oxlint-disable-next-line typescript/no-useless-default-assignment -- false alarm: `cues` is optional
    script: [...(setup.cues ?? []), ...startCues(setup.actors, setup.starts), ...done.flatMap(({ cues = [] }) => cues)],
    faults: done.flatMap(({ faults = [] }) => faults),
    latencyMs,
    endMs,
  });
  const ends = messageEnds(setup, serverNames(scenario.ensemble?.servers ?? 0));
  const timedMessageFaults = inOrder.filter(isOfMessage).map(({ fault, fromMs }): TimedMessageFault => {
    const [from, to] = fault.targets.map((name) => ends.get(name)) as [string, string];
    return { from, to, fromMs: roundToMicros(fromMs), nth: fault.nth ?? 1, delayMs: fault.forMs };
  });
  return {
    ...scenario,
    roles: setup.roles,
    maxRecords: limits.records,
    ...(timedMessageFaults.length > 0 && { timedMessageFaults }),
  };
}

/** Sorts faults by what they are, so that the order of their lines has no effect on the run. */
function inFixedOrder(faults: readonly TimedFault[], { names }: Setup): TimedFault[] {
  // A participant goes by its place in the cast, because its name must not decide anything either.
  const keyOf = ({ fault: { type, targets, forMs, byMs, nth } }: TimedFault) =>
    JSON.stringify([type, targets.map((who) => (names.includes(who) ? names.indexOf(who) : who)), forMs, byMs, nth]);
  return faults.toSorted((a, b) => a.fromMs - b.fromMs || Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}

/** A sentence says how far the clock jumps, while the simulator needs to know how wrong the clock is afterwards. */
function withTotalJumps(faults: readonly TimedFault[]): TimedFault[] {
  let totalMs = 0;
  return faults.map((timed) => {
    if (timed.fault.type !== 'jump') return timed;
    totalMs += timed.fault.byMs ?? 0;
    return { ...timed, fault: { ...timed.fault, byMs: totalMs } };
  });
}
