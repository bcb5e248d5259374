import { type RunWithDecisions, besides, isAmong } from '../../search/attempts.ts';
import type { InjectionPoint } from '../../search/moments.ts';
import { search } from '../../search/search.ts';
import type { Counterexample } from '../../search/singles.ts';
import type { Trouble } from '../../search/candidates.ts';
import { applyDecisions } from '../../scenario/decision.ts';
import { simulate } from '../../sim/simulate.ts';
import { serviceAddress, type Setup } from '../build/setup.ts';
import { judge } from './judge.ts';
import { run, runIn, type TextRun } from '../index.ts';
import { emptyHanded, harmIn } from './verdict.ts';

/** What a search for trouble has come to. */
export interface Broken {
  runs: number;
  /** How far the search is, from 0 to 1. */
  part: number;
  isFirstPassDone: boolean;
  isDone: boolean;
  /** The text with the fault, if there is one that breaks it; and what then happens. */
  text?: string;
  harm?: string;
  /** The faults as sentences. */
  lines?: readonly string[];
}

type Said = Pick<Broken, 'text' | 'harm' | 'lines'>;

/**
 * Looks for the smallest fault, among those that a sentence can say, that breaks a text: one of its `expect` is no longer true, or there is
 * harm. Rests after every run, with the best so far.
 *
 * @param known harm that doesn't count.
 * @returns undefined for a text that has mistakes, or is broken already.
 */
export function* breaking(text: string, known: readonly string[] = []): Generator<Broken, Broken | undefined> {
  const played = run(text, { draws: false });
  if (!played.run || wrongIn(played.script, played.run, played.setup!) !== undefined) return undefined;
  const subject = besides(known, subjectOf(played));
  const looking = search(subject, { allows: canBeSaid(played.setup!), records: 1_000_000 });
  let best: Counterexample | undefined;
  let said: Said | undefined;
  for (;;) {
    const { value, done } = looking.next();
    const { runs, part, isFirstPassDone, isDone, found } = value;
    if (found[0] && found[0] !== best) said = written(text, (best = found[0]), known) ?? said;
    const broken = { runs, part, isFirstPassDone, isDone, ...said };
    if (done) return broken;
    yield broken;
  }
}

/** Faults of those who are named in the text, and a crash of its service; a sentence can't say what somebody looks at first when they wake up. */
const canBeSaid =
  ({ names }: Setup) =>
  ({ kind, targets, first }: InjectionPoint): boolean => {
    const [who = '', other = ''] = clientFirst(targets);
    if (who === serviceAddress) return kind === 'restarted';
    const isCutOff = kind === 'cut' && (other.startsWith('server-') || other === serviceAddress);
    return names.includes(who) && (isCutOff || kind === 'restarted' || (kind === 'frozen' && first !== 'news'));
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
    const why = wrongIn(script, runIn(trace, setup!), setup!);
    return {
      verdict: why === undefined ? 'holds' : 'broken',
      ...(why !== undefined && { why }),
      records: trace.records,
    };
  };
}

/** Puts the faults into the text, with times as round as they can be. */
function written(text: string, best: Counterexample, known: readonly string[]): Said | undefined {
  for (const stepMs of [1000, 100, 10, 1]) {
    const lines = best.troubles.map((trouble) => sentenceOf(trouble, stepMs));
    const withFaults = [text.trimEnd(), ...lines].join('\n');
    const { run: view, setup, script } = run(withFaults, { draws: false });
    const harm = view && wrongIn(script, view, setup!);
    if (harm !== undefined && !isAmong(known, harm)) return { text: withFaults, harm, lines };
  }
  return undefined;
}

function sentenceOf({ kind, targets, fromMs, lastsMs }: Trouble, stepMs: number): string {
  const atMs = Math.floor(fromMs / stepMs) * stepMs;
  const forMs = Math.ceil((lastsMs + fromMs - atMs) / stepMs) * stepMs;
  const [who] = clientFirst(targets);
  const what = who === serviceAddress ? 'crash the server' : `${verbs[kind]} ${who!}`;
  return `${atMs / 1000} s: ${what} for ${forMs / 1000} s`;
}

const verbs = { lost: '', late: '', cut: 'partition', frozen: 'pause', restarted: 'kill' };

/** @returns an expectation that isn't met; of a text that has none, harm. To believe something wrong does none by itself. */
function wrongIn({ expects }: TextRun['script'], run: TextRun['run'] & object, setup: Setup): string | undefined {
  if (expects.length > 0)
    return expects.map((expectation) => judge(expectation, run, setup)).find(({ holds }) => !holds)?.says;
  const harm = harmIn(run, setup, ['lateWrite', 'lostUpdate', 'deadlock']);
  return (harm ?? (setup.holds === 'registrar' ? emptyHanded(run, setup) : undefined))?.says;
}
