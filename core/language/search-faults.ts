import { type RunWithDecisions, excludingHarms, isKnownHarm } from '../search/attempts.ts';
import type { InjectionPoint } from '../search/moments.ts';
import { search } from '../search/search.ts';
import type { Counterexample } from '../search/singles.ts';
import type { Candidate } from '../search/candidates.ts';
import { applyDecisions } from '../scenario/decision.ts';
import { simulate } from '../sim/simulate.ts';
import { serviceAddress, type Setup } from './build/setup.ts';
import { formatFaultSentence } from './parse/faults.ts';
import { judge } from './judge/judge.ts';
import { run, runIn, type TextRun } from './index.ts';
import { emptyHanded, harmIn } from './judge/verdict.ts';

/** The progress and result of a search so far. */
export interface Broken {
  runs: number;
  /** How far the search is, from 0 to 1. */
  part: number;
  isFirstPassDone: boolean;
  isDone: boolean;
  /** The text with the fault, if one breaks it, and the harm. */
  text?: string;
  harm?: string;
  /** The faults as sentences. */
  lines?: readonly string[];
}

type FaultsInText = Pick<Broken, 'text' | 'harm' | 'lines'>;

/**
 * Looks for the smallest fault that a sentence can express and that breaks a text: an `expect` fails, or there is harm.
 * Yields the best so far after every run.
 *
 * @param known harm that doesn't count.
 * @returns undefined for a text that has errors or is already broken.
 */
export function* breaking(text: string, known: readonly string[] = []): Generator<Broken, Broken | undefined> {
  const original = run(text, { draws: false });
  if (!original.run || failureIn(original.script, original.run, original.setup!) !== undefined) return undefined;
  const subject = excludingHarms(known, subjectOf(original));
  const steps = search(subject, { allows: isExpressible(original.setup!), records: 1_000_000 });
  let best: Counterexample | undefined;
  let inText: FaultsInText | undefined;
  for (;;) {
    const { value, done } = steps.next();
    const { runs, part, isFirstPassDone, isDone, found } = value;
    if (found[0] && found[0] !== best) inText = addFaults(text, (best = found[0]), known) ?? inText;
    const broken = { runs, part, isFirstPassDone, isDone, ...inText };
    if (done) return broken;
    yield broken;
  }
}

/** Faults of the text's participants, and a crash of its service. No sentence says what a paused process handles first. */
const isExpressible =
  ({ names }: Setup) =>
  ({ kind, targets, first }: InjectionPoint): boolean => {
    const [who = '', other = ''] = clientFirst(targets);
    if (who === serviceAddress) return kind === 'kill';
    const isCutOff = kind === 'partition' && (other.startsWith('server-') || other === serviceAddress);
    return names.includes(who) && (isCutOff || kind === 'kill' || (kind === 'pause' && first !== 'news'));
  };

const clientFirst = (targets: readonly string[]) => (targets[0] === serviceAddress ? targets.toReversed() : targets);

function subjectOf({ script, scenario, setup, run }: TextRun): RunWithDecisions {
  return (decisions) => {
    const faults = decisions.map((decision) => {
      if (decision.type !== 'fault' || decision.fault.type !== 'pause') return decision;
      const { first: _, ...fault } = decision.fault;
      return { ...decision, fault };
    });
    const trace = simulate({ header: run!.trace.header, scenario: applyDecisions(scenario!, faults) });
    const why = failureIn(script, runIn(trace, setup!), setup!);
    const { records } = trace;
    return why === undefined ? { verdict: 'holds', records } : { verdict: 'broken', why, records };
  };
}

/** Puts the faults into the text, with times as round as they can be. */
function addFaults(text: string, best: Counterexample, known: readonly string[]): FaultsInText | undefined {
  for (const stepMs of [1000, 100, 10, 1]) {
    const lines = best.faults.map((fault) => sentenceOf(fault, stepMs));
    const withFaults = [text.trimEnd(), ...lines].join('\n');
    const { run: view, setup, script } = run(withFaults, { draws: false });
    const harm = view && failureIn(script, view, setup!);
    if (harm !== undefined && !isKnownHarm(known, harm)) return { text: withFaults, harm, lines };
  }
  return undefined;
}

function sentenceOf({ kind, targets, fromMs, lastsMs }: Candidate, stepMs: number): string {
  const atMs = Math.floor(fromMs / stepMs) * stepMs;
  const forMs = Math.ceil((lastsMs + fromMs - atMs) / stepMs) * stepMs;
  const [who = ''] = clientFirst(targets);
  if (who === serviceAddress) return formatFaultSentence({ type: 'crash', targets: ['the server'], forMs }, atMs);
  // `isExpressible` has ruled out the faults of single messages.
  return formatFaultSentence({ type: kind, targets: [who], forMs }, atMs);
}

/** @returns the message of a failed expectation or, for a text without any, of its harm. A false belief alone is not harm. */
function failureIn({ expects }: TextRun['script'], run: TextRun['run'] & object, setup: Setup): string | undefined {
  if (expects.length > 0)
    return expects.map((expectation) => judge(expectation, run, setup)).find(({ holds }) => !holds)?.says;
  const harm = harmIn(run, setup, ['lateWrite', 'lostUpdate', 'deadlock']);
  return (harm ?? (setup.holds === 'registrar' ? emptyHanded(run, setup) : undefined))?.says;
}
