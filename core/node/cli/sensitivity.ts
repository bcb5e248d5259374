/** Repeats a text's run with another seed or another phase of the server's tick, to see whether its verdict depends on them. */
import { runParsed, type Simulate, type TextRun } from '../../authoring/language/index.ts';
import { verdictOf } from '../../authoring/language/judge/verdict.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { tickOf } from '../../authoring/language/parse/settings.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { counted } from '../../text/count.ts';
import { otherSeeds } from '../../authoring/language/prove.ts';
import { collectGarbage } from './collect-garbage.ts';

/** Including the first run. */
const mostRuns = 20;
/** If fewer runs than this agree, that says little. */
const enoughRuns = 5;
/** About a second of simulation. Counting records and not time keeps the output the same on every computer. */
const recordBudget = 50_000;

interface Variation {
  seed: number;
  tickPhaseMs?: number;
}

interface Answer {
  line: number;
  holds: boolean;
  says: string;
}

type Rerun = Variation & { answers: Answer[] };

/** @returns a warning for each line whose answer differs under another of `check`'s seeds, or one that too few were tried. */
export function seedWarnings(played: TextRun): LineWarning[] {
  if (!played.run) return [];
  const { header } = played.run.trace;
  const variations = otherSeeds(mostRuns - 1).flatMap((seed) => (seed === header.seed ? [] : { seed }));
  const reruns = rerun(played, variations, 0);
  const tried = counted(reruns.length + 1, 'seeds');
  const warnings = differences(played, reruns).map(({ line, count, seed, says }): LineWarning => ({
    line,
    code: 'depends-on-seed',
    says: `The answer is different for ${count} of ${tried}. With --seed ${seed}: ${says}`,
  }));
  const [expectation] = played.script.expects;
  if (warnings.length > 0 || reruns.length + 1 >= enoughRuns || !expectation) return warnings;
  const says = `This run is large, so it was tried with only ${tried}; “zootrope check” tries ${mostRuns}.`;
  return [{ line: expectation.line, code: 'few-seeds', says }];
}

/**
 * A simulated ZooKeeper ticks at time 0 under every seed, whereas a real one may be anywhere between two ticks.
 * Limitation: the phases are a twentieth of a tick apart, so a narrower window can be missed.
 *
 * @returns a warning for each line whose answer differs if only the ticks move.
 */
export function tickWarnings(played: TextRun): LineWarning[] {
  const { script, scenario, run } = played;
  if (!run || !scenario?.ensemble || script.expects.length === 0) return [];
  const { header, records } = run.trace;
  const hasExpiry = records.some((record) => record.kind === 'session' && record.change === 'expired');
  if (script.faults.length === 0 && !hasExpiry) return [];
  // This stride visits every phase, and spreads the first few over the whole tick.
  const stride = 17;
  const variations = Array.from({ length: mostRuns - 1 }, (_, at) => ({
    seed: header.seed,
    tickPhaseMs: Math.round(((((at + 1) * stride) % mostRuns) * tickOf(script.settings)) / mostRuns),
  }));
  const reruns = rerun(played, variations, enoughRuns);
  return differences(played, reruns).map(({ line, count, says }) => ({
    line,
    code: 'depends-on-tick',
    says:
      'This depends on when ZooKeeper’s tick falls, so a real server may disagree. ' +
      `The answer is different for ${count} of ${reruns.length + 1} timings. In one of them: ${says}`,
  }));
}

/** @param least how many variations to try even if they exceed the budget. */
function rerun({ script, run }: TextRun, variations: readonly Variation[], least: number): Rerun[] {
  const reruns: Rerun[] = [];
  let spent = 0;
  for (const { seed, tickPhaseMs } of variations) {
    if (reruns.length >= least && spent + run!.trace.records.length > recordBudget) break;
    const varied: Simulate = ({ header, scenario }) => {
      const ensemble = scenario.ensemble && { ...scenario.ensemble, tickPhaseMs };
      const trace = simulate({ header, scenario: { ...scenario, ensemble } });
      spent += trace.records.length;
      return trace;
    };
    collectGarbage();
    reruns.push({ seed, answers: answersOf(runParsed(script, { seed, draws: false, simulate: varied })) });
  }
  return reruns;
}

/** @returns for each answer that changes, how often it does, and the first example. */
function differences(played: TextRun, reruns: readonly Rerun[]): (Answer & { count: number; seed: number })[] {
  if (reruns.length === 0) return [];
  return answersOf(played).flatMap(({ holds }, at) => {
    const differing = reruns.filter(({ answers }) => answers[at]!.holds !== holds);
    const [first] = differing;
    return first ? { ...first.answers[at]!, count: differing.length, seed: first.seed } : [];
  });
}

/** Whether each expectation holds and each fault happens. Without an expectation, the question is whether all goes well. */
function answersOf(played: TextRun): Answer[] {
  const { script, judged = [], idle = [] } = played;
  const faults = script.faults.map((fault): Answer => {
    const holds = !idle.includes(fault);
    return { line: fault.line, holds, says: holds ? 'The fault happens.' : 'The fault never happens.' };
  });
  if (judged.length > 0) return [...judged, ...faults];
  const { isWell = false, says } = verdictOf(played)!;
  return [{ line: script.declarations[0]!.line, holds: isWell, says }, ...faults];
}
