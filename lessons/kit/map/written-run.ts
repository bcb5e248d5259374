import { indexRun } from '../../../core/frame/run-index.ts';
import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { runKeys } from '../../../core/search/run-keys.ts';
import { faultsOf } from '../../../core/language/parse/faults.ts';
import { simulate } from '../../../core/sim/simulate.ts';
import { parse, run } from '../../../core/language/index.ts';
import type { Setup } from '../../../core/language/build/setup.ts';
import type { ScheduledFault, Script, Expectation } from '../../../core/language/parse/script.ts';
import { wordsOf } from '../../../core/cast/words.ts';
import { onMap, type Sides, type MapPoint } from './danger-map.ts';
import { type LastingFault, lastingFaults } from './lasting-faults.ts';
import type { RunAt } from './survey-map.ts';
import type { RunView } from '../../../core/frame/figure/run.ts';
import type { ScriptEvent, Counter } from '../../../core/language/parse/events.ts';
import { judge } from '../../../core/language/judge/judge.ts';
import { occurrences } from '../../../core/language/judge/occurrences.ts';
import { isAboutHarm } from '../../../core/language/judge/remedies.ts';
import { emptyHanded } from '../../../core/language/judge/verdict.ts';

interface Lasting extends ScheduledFault {
  fault: ScheduledFault['fault'] & { type: LastingFault; forMs: number };
}

/** @returns the fault that the map of a text is about. */
export function lastingIn({ faults: strikes }: Script): Lasting | undefined {
  return strikes.find(
    (strike): strike is Lasting => strike.fault.forMs !== undefined && strike.fault.type in lastingFaults,
  );
}

/** @returns how the text of a sheet runs with its fault at any spot. */
export function writtenRuns(text: string, sides: Sides): RunAt {
  const { script } = parse(text);
  const fault = lastingIn(script)!;
  const harm = harmOf(script);
  const calm = run(text, { without: fault.line, draws: false });
  const last = { beginsMs: sides.begins[2], lastsMs: sides.lasts[2] };
  // Those who call do so until the last fault is over: here, until the last on the map.
  const setup = parse(textWith(text, fault, last)).setup!;
  const words = wordsOf(setup.actors);
  const scenarioAt = (spot: MapPoint) =>
    struck({ ...calm.scenario!, actors: setup.actors }, script, setup, onMap(sides, spot));
  const traceOf = (scenario: Scenario, seed: number) =>
    simulate({ header: { ...calm.run!.trace.header, seed }, scenario });
  const runAt: RunAt = (spot, seed) => {
    const trace = traceOf(scenarioAt(spot), seed);
    const run = { trace, index: indexRun(trace), words, endMs: trace.records.at(-1)!.atMs };
    return { isHarmed: harm.isIn(run, setup), records: trace.records };
  };
  if (harm.readsFaults) return runAt;
  const longestCalm = { ...scenarioAt({ beginsMs: 0, lastsMs: 0 }), endMs: scenarioAt(last).endMs };
  const keyOf = runKeys(longestCalm, (scenario, seed) => traceOf(scenario, seed).records);
  runAt.keyOf = (spot, seed) => keyOf(scenarioAt(spot), seed);
  return runAt;
}

/** @returns the scenario with the text's lasting fault at a spot. */
function struck(calm: Scenario, script: Script, setup: Setup, { beginsMs, lastsMs }: MapPoint): Scenario {
  const strike = { ...lastingIn(script)!.fault, forMs: lastsMs };
  const { faults = [], cues = [] } =
    lastsMs === 0
      ? {}
      : (setup.inject?.(strike, beginsMs) ?? { faults: faultsOf(strike, beginsMs, script.settings.servers ?? 1) });
  return {
    ...calm,
    faults: [...calm.faults, ...faults],
    script: [...calm.script, ...cues].sort((a, b) => a.atMs - b.atMs),
    endMs: Math.max(calm.endMs, beginsMs + lastsMs + (setup.restMs ?? 0) + afterwardsMs),
  };
}

/** Sessions end up to two ticks late, and then there is news to be heard. */
const afterwardsMs = 5000;

/** The text of a sheet with its fault at a spot, and what comes of it. */
export interface WrittenRun {
  text: string;
  figure: Figure;
  isHarmed: boolean;
}

export function writtenRunAt(text: string, sides: Sides, spot: MapPoint): WrittenRun {
  const { script } = parse(text);
  const there = textWith(text, lastingIn(script)!, onMap(sides, spot));
  const { figure, run: view, setup } = run(there);
  return { text: there, figure: figure!, isHarmed: harmOf(script).isIn(view!, setup!) };
}

/** A fault of no length is none. */
function textWith(text: string, { line, text: said, fault: strike }: Lasting, { beginsMs, lastsMs }: MapPoint): string {
  const sentence = `${beginsMs / 1000} s: ${strike.type} ${strike.targets.join(' and ')} for ${lastsMs / 1000} s`;
  const lines = text.split('\n');
  const own = lines[line - 1]!;
  if (lastsMs === 0) return lines.toSpliced(line - 1, 1).join('\n');
  return lines.with(line - 1, own.includes(said) ? own.replace(said, () => sentence) : sentence).join('\n');
}

/** What orange means on the map of a text. */
interface Harm {
  says: string;
  isIn: (run: RunView, setup: Setup) => boolean;
  /** Whether it may depend on when a fault began, and not only on what the actors did. */
  readsFaults: boolean;
}

/** What a text expects says what it's afraid of, whether it expects that or the opposite. */
export function harmOf({ expects }: Script): Harm {
  const feared = expects.flatMap(({ claim }) => (isAboutHarm(claim) ? [claim.counter] : []));
  if (feared.length > 0)
    return {
      says: [
        ...new Set(feared.map(({ id, singular: one }) => (id === 'charge' ? 'more than one charge' : `a ${one}`))),
      ].join(' or '),
      isIn: (run, setup) => feared.some(({ id }) => happens(id, run, setup)),
      // These are read from lanes, whose spans a freeze splits.
      readsFaults: feared.some(({ id }) => id === 'falseHolder' || id === 'falseLeader'),
    };
  if (expects.length > 0)
    return {
      says: expects.map(saying).join(' or '),
      isIn: (run, setup) =>
        expects.some((expectation) => judge(expectation, run, setup).holds === isUnwanted(expectation)),
      readsFaults: true,
    };
  return {
    says: 'something goes wrong',
    isIn: (run, setup) =>
      // Where nobody takes a lock, one write over another is no news.
      (setup.isGuarded !== false && happens('lateWrite', run, setup)) ||
      others.some((id) => happens(id, run, setup)) ||
      (setup.holds === 'registrar' && emptyHanded(run, setup) !== undefined),
    readsFaults: false,
  };
}

const others = ['lostUpdate', 'deadlock', 'charge'] as const;

function happens(id: Counter['id'], run: RunView, setup: Setup): boolean {
  return occurrences({ id }, run, setup).length > (id === 'charge' ? 1 : 0);
}

function saying(expectation: Expectation): string {
  const claim = expectation.text.replace(/^\W*expect\s+(that\s+)?/i, '');
  return isUnwanted(expectation) ? claim : `not so: ${claim}`;
}

const unwantedThings: readonly Counter['id'][] = ['refusedWrite', 'refusedCall'];
const unwanted: readonly ScriptEvent['does'][] = ['lose', 'expire', 'giveUp', 'missing', 'open'];

/** Nobody wants a breaker to open, or a lock never to be had, or late. */
function isUnwanted({ claim }: Expectation): boolean {
  if ('counter' in claim) return unwantedThings.includes(claim.counter.id) && claim.least > 0;
  return unwanted.includes(claim.event.does) !== isOpposite(claim);
}

/** Whether it's wanted that something doesn't happen, or not soon. */
function isOpposite(claim: Exclude<Expectation['claim'], { counter: Counter }>): boolean {
  if ('most' in claim) return claim.most === 0;
  return claim.how === 'never' || (claim.bound?.is === 'after' && 'atMs' in claim.bound.than);
}
