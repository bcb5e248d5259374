import { viewOf, type RunView } from '../../../core/pictures/timeline/run-view.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Scenario } from '../../../core/simulator/scenario/scenario.ts';
import { runKeys } from '../../../core/analysis/search/run-keys.ts';
import { findMappedFault, formatFaultSentence } from '../../../core/authoring/language/parse/convert-faults.ts';
import { faultsOf } from '../../../core/authoring/language/parse/faults.ts';
import { simulate } from '../../../core/simulator/sim/simulate.ts';
import { parse, run } from '../../../core/authoring/language/index.ts';
import type { Setup } from '../../../core/authoring/language/build/setup.ts';
import type { Script, Expectation } from '../../../core/authoring/language/parse/script.ts';
import { wordsOf } from '../../../core/pictures/timeline/lanes/words-of.ts';
import { onMap, type Sides, type MapPoint } from './danger-map.ts';
import type { RunAt } from './survey-map.ts';
import type { ScriptEvent, Counter } from '../../../core/authoring/language/parse/events.ts';
import { judge } from '../../../core/authoring/language/judge/judge.ts';
import { occurrences } from '../../../core/authoring/language/judge/occurrences.ts';
import { isAboutHarm } from '../../../core/authoring/language/judge/remedies.ts';
import { emptyHanded } from '../../../core/authoring/language/judge/verdict.ts';

/** @returns how the text of a sheet runs with its fault at any spot. */
export function writtenRuns(text: string, sides: Sides): RunAt {
  const { script } = parse(text);
  const fault = findMappedFault(script.faults)!;
  const harm = harmOf(script);
  const calm = run(text, { without: fault.line, draws: false });
  const last = { beginsMs: sides.begins[2], lastsMs: sides.lasts[2] };
  // Callers keep calling until the last fault is over, so set them up for the latest one on the map.
  const setup = parse(textWith(text, script, last)).setup!;
  const words = wordsOf(setup.actors);
  const scenarioAt = (spot: MapPoint) =>
    withFaultAt({ ...calm.scenario!, actors: setup.actors }, script, setup, onMap(sides, spot));
  const traceOf = (scenario: Scenario, seed: number) =>
    simulate({ header: { ...calm.run!.trace.header, seed }, scenario });
  const runAt: RunAt = (spot, seed) => {
    const trace = traceOf(scenarioAt(spot), seed);
    const run = viewOf(trace, words);
    return { isHarmed: harm.isIn(run, setup), records: trace.records };
  };
  if (harm.readsFaults) return runAt;
  const longestCalm = { ...scenarioAt({ beginsMs: 0, lastsMs: 0 }), endMs: scenarioAt(last).endMs };
  const keyOf = runKeys(longestCalm, (scenario, seed) => traceOf(scenario, seed).records);
  runAt.keyOf = (spot, seed) => keyOf(scenarioAt(spot), seed);
  return runAt;
}

/** @returns the scenario with the text's lasting fault at a spot. */
function withFaultAt(calm: Scenario, script: Script, setup: Setup, { beginsMs, lastsMs }: MapPoint): Scenario {
  const fault = { ...findMappedFault(script.faults)!.fault, forMs: lastsMs };
  const { faults = [], cues = [] } =
    lastsMs === 0
      ? {}
      : (setup.inject?.(fault, beginsMs) ?? { faults: faultsOf(fault, beginsMs, script.settings.servers ?? 1) });
  return {
    ...calm,
    faults: [...calm.faults, ...faults],
    script: [...calm.script, ...cues].sort((a, b) => a.atMs - b.atMs),
    endMs: Math.max(calm.endMs, beginsMs + lastsMs + (setup.restMs ?? 0) + afterwardsMs),
  };
}

/** Sessions end up to two ticks late, and clients then need time to find out. */
const afterwardsMs = 5000;

/** The text of a sheet with its fault at a spot, and its result. */
export interface WrittenRun {
  text: string;
  figure: Timeline;
  isHarmed: boolean;
}

export function writtenRunAt(text: string, sides: Sides, spot: MapPoint): WrittenRun {
  const { script } = parse(text);
  const moved = textWith(text, script, onMap(sides, spot));
  const { figure, run: view, setup } = run(moved);
  return { text: moved, figure: figure!, isHarmed: harmOf(script).isIn(view!, setup!) };
}

/** @returns the text with its fault at a spot, or without it if the duration is 0. */
function textWith(text: string, script: Script, { beginsMs, lastsMs }: MapPoint): string {
  const { line, text: original, fault } = findMappedFault(script.faults)!;
  const sentence = formatFaultSentence({ ...fault, forMs: lastsMs }, beginsMs, script);
  const lines = text.split('\n');
  const own = lines[line - 1]!;
  if (lastsMs === 0) return lines.toSpliced(line - 1, 1).join('\n');
  return lines.with(line - 1, own.includes(original) ? own.replace(original, () => sentence) : sentence).join('\n');
}

/** What orange means on the map of a text. */
interface Harm {
  label: string;
  isIn: (run: RunView, setup: Setup) => boolean;
  /** Whether it may depend on when a fault began, and not only on what the actors did. */
  readsFaults: boolean;
}

/** A text's expectations show what counts as harm, whether it expects the harm or its absence. */
export function harmOf({ expects }: Script): Harm {
  const feared = expects.flatMap(({ claim }) => (isAboutHarm(claim) ? [claim.counter] : []));
  const labels = feared.map(({ id, singular }) => (id === 'charge' ? 'more than one charge' : `a ${singular}`));
  if (feared.length > 0)
    return {
      label: [...new Set(labels)].join(' or '),
      isIn: (run, setup) => feared.some(({ id }) => happens(id, run, setup)),
      // These are read from lanes, whose spans a freeze splits.
      readsFaults: feared.some(({ id }) => id === 'falseHolder' || id === 'falseLeader'),
    };
  if (expects.length > 0)
    return {
      label: expects.map(harmLabel).join(' or '),
      isIn: (run, setup) =>
        expects.some((expectation) => judge(expectation, run, setup).holds === isUnwanted(expectation)),
      readsFaults: true,
    };
  return {
    label: 'something goes wrong',
    isIn: (run, setup) =>
      // Without a lock, overwriting is expected.
      (setup.isGuarded !== false && happens('lateWrite', run, setup)) ||
      otherHarms.some((id) => happens(id, run, setup)) ||
      (setup.holds === 'registrar' && emptyHanded(run, setup) !== undefined),
    readsFaults: false,
  };
}

const otherHarms = ['lostUpdate', 'deadlock', 'charge'] as const;

function happens(id: Counter['id'], run: RunView, setup: Setup): boolean {
  return occurrences({ id }, run, setup).length > (id === 'charge' ? 1 : 0);
}

function harmLabel(expectation: Expectation): string {
  const claim = expectation.text.replace(/^\W*expect\s+(that\s+)?/i, '');
  return isUnwanted(expectation) ? claim : `not so: ${claim}`;
}

const unwantedCounters: readonly Counter['id'][] = ['refusedWrite', 'refusedCall'];
const unwanted: readonly ScriptEvent['does'][] = ['lose', 'expire', 'giveUp', 'missing', 'open'];

/** Whether an expectation describes harm: a breaker opens, or a lock is acquired late or never. */
function isUnwanted({ claim }: Expectation): boolean {
  if ('counter' in claim) return unwantedCounters.includes(claim.counter.id) && claim.least > 0;
  return unwanted.includes(claim.event.does) !== isOpposite(claim);
}

/** Whether the claim is that something doesn't happen, or not soon. */
function isOpposite(claim: Exclude<Expectation['claim'], { counter: Counter }>): boolean {
  if ('most' in claim) return claim.most === 0;
  return claim.how === 'never' || (claim.bound?.is === 'after' && 'atMs' in claim.bound.than);
}
