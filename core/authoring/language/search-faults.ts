/** Every attempt runs the text with more lines, so what is found is what its author will see. */
import { roundToMicros } from '../../simulator/scenario/faults.ts';
import { type RunEnding, excludingHarms, isKnownHarm } from '../../analysis/search/attempts.ts';
import { bySize, type Candidate } from '../../analysis/search/candidates.ts';
import { memoize } from '../../collections/memoize.ts';
import type { SearchLimits } from '../../analysis/search/moments.ts';
import { search, type SearchReport } from '../../analysis/search/search.ts';
import type { Counterexample } from '../../analysis/search/singles.ts';
import { holdsUnless, type Verdict } from '../../text/verdict.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { serviceAddress } from './build/setup.ts';
import { parse, run } from './index.ts';
import { lagOf, spellingOf, type PlayedText } from './offer-faults.ts';
import { formatFaultSentence } from './parse/convert-faults.ts';
import type { FaultSentence } from './parse/faults.ts';
import { SearchEvidence } from './search-evidence.ts';
import { failureIn } from './search-goal.ts';

/** The progress and result of a search so far. */
export interface Broken extends SearchReport {
  /** The text with the fault, if one breaks it, and the harm. */
  text?: string;
  harm?: string;
  /** The faults as sentences. */
  lines?: readonly string[];
}

export interface JudgedSearch extends Broken {
  /** It holds only in the final report of a search that left no gap. */
  verdict: Verdict;
  /** If nothing breaks it: sentences on the limits that fail nothing. */
  notes?: readonly string[];
}

type FaultsInText = Pick<Broken, 'text' | 'harm' | 'lines'>;

/** Single faults may use up half of the records, so that there are some left for pairs. */
const budgetOf = (effort: number): Partial<SearchLimits> => ({
  records: effort * 2_000_000,
  recordsWithPairs: effort * 4_000_000,
  reserveRecords: effort * 4_000_000,
  pairs: effort * 4000,
});

/**
 * Looks for the smallest fault that a sentence can express and that breaks a text: see `failureIn`. Yields the best so far after every run.
 *
 * @param known harm that doesn't count.
 * @param effort multiplies the budget.
 * @returns undefined for a text that has errors or is already broken.
 */
export function* breaking(
  text: string,
  known: readonly string[] = [],
  effort = 1,
): Generator<JudgedSearch, JudgedSearch | undefined> {
  const original = run(text, { draws: false });
  if (!original.run || failureIn(original) !== undefined) return undefined;
  const played = { ...original, text } as PlayedText;
  const isValid = memoize((line: string) => parse(withLines(played, [line])).setup !== undefined);
  const validSentenceOf = (fault: Candidate) => {
    const sample = sentenceOf(played, { ...fault, lastsMs: 1000 });
    return sample && isValid(formatFaultSentence(sample, 0, played.script)) ? sentenceOf(played, fault) : undefined;
  };
  const evidence = new SearchEvidence(original);
  const endingOf = (changed: string): RunEnding => {
    const attempt = run(changed, { draws: false });
    const why = failureIn(attempt);
    if (why === undefined) evidence.addPass(attempt);
    // A fault can take a text beyond a limit.
    if (!attempt.run) return { verdict: 'unknown', records: [] };
    const { records } = attempt.run.trace;
    return why === undefined ? { verdict: 'holds', records } : { verdict: 'broken', why, records };
  };
  const steps = breakingWith(played, { endingOf, sentenceOf: validSentenceOf, limits: budgetOf(effort), known });
  for (;;) {
    const { value, done } = steps.next();
    if (done) return judged(value, evidence);
    yield judged(value, evidence);
  }
}

function judged(search: Broken, evidence: SearchEvidence): JudgedSearch {
  if (search.harm !== undefined) return { ...search, verdict: { status: 'broken', says: search.harm } };
  const caveats = evidence.caveats(search);
  const verdict = holdsUnless(evidence.gaps(search), 'Nothing broke it.', caveats);
  return { ...search, verdict, notes: caveats };
}

interface SearchRules {
  /** Runs and judges the text with faults added. */
  endingOf: (text: string) => RunEnding;
  /** Undefined for a fault that isn't tried. */
  sentenceOf: (fault: Candidate) => FaultSentence | undefined;
  limits: Partial<SearchLimits>;
  known?: readonly string[];
  /** For slow runs: reports only the end result, and ends at a single lost message, since no fault is smaller. */
  isFrugal?: boolean;
}

export function* breakingWith(played: PlayedText, rules: SearchRules): Generator<Broken, Broken> {
  const subject = excludingHarms(rules.known ?? [], (_, faults = []) => {
    const lines = faults.map((fault) => lineOf(played, rules.sentenceOf(fault)!, fault));
    return rules.endingOf(withLines(played, lines));
  });
  const allows: SearchLimits['allows'] = (point) => rules.sentenceOf({ ...point, lastsMs: 1000 }) !== undefined;
  const steps = search(subject, { ...rules.limits, allows });
  let best: Counterexample | undefined;
  let inText: FaultsInText | undefined;
  for (;;) {
    const { value, done } = steps.next();
    const plainest = plainestOf(value.found);
    const isOver = done || (rules.isFrugal && plainest?.faults.length === 1 && plainest.faults[0]!.kind === 'drop');
    if (rules.isFrugal && !isOver) continue;
    if (plainest && plainest !== best) inText = addFaults(played, (best = plainest), rules) ?? inText;
    const broken = { ...value, ...inText };
    if (isOver) return broken;
    yield broken;
  }
}

/**
 * A freeze wins over an equally long partition, because it is easier to picture.
 *
 * @param found the smallest of each kind, smallest first.
 */
function plainestOf(found: readonly Counterexample[]): Counterexample | undefined {
  const [smallest] = found;
  const [fault, second] = smallest?.faults ?? [];
  if (fault?.kind !== 'partition' || second) return smallest;
  const isEqualFreeze = ({ faults }: Counterexample) => bySize(faults, [{ ...fault, kind: 'pause' }]) === 0;
  return found.find(isEqualFreeze) ?? smallest;
}

const withLines = ({ text }: PlayedText, lines: readonly string[]): string => [text.trimEnd(), ...lines].join('\n');

/** @returns undefined for a fault that isn't tried. No sentence says what a paused process handles first. */
function sentenceOf(
  played: PlayedText,
  { kind, targets, first, lastsMs: forMs }: Candidate,
): FaultSentence | undefined {
  if (first === 'news' || kind === 'delay') return undefined;
  if (kind === 'kill' && targets[0] === serviceAddress) return { type: 'crash', targets: ['the server'], forMs };
  const nameOf = (who = '') => (isStruck(played, who, kind) ? spellingOf(played, who, 'first') : undefined);
  if (kind === 'pause' || kind === 'kill') {
    const name = nameOf(targets[0]);
    return name === undefined ? undefined : { type: kind, targets: [name], forMs };
  }
  // The other faults are between a client and its service. A called service that is cut off is no different from a frozen one.
  const { served = '', partitionable, names } = played.setup;
  const isService = (who: string) =>
    (!partitionable && who === participantOf(served)) ||
    (!names.includes(who) && (who.startsWith('server-') || who === serviceAddress));
  const who = targets.find((target) => !isService(target));
  const name = nameOf(who);
  if (name === undefined || (partitionable && !isHolder(played, who!)) || !targets.some(isService)) return undefined;
  if (kind === 'partition') return { type: kind, targets: [name], forMs };
  return { type: who === targets[0] ? 'loseRequest' : 'loseReply', targets: [name] };
}

const isHolder = ({ setup }: PlayedText, participant: string): boolean => `${participant}/lock` in setup.actors;

/**
 * In a run of calls, the faults strike those who are called, and those whose lock they can take away. A caller that is dead fails
 * its calls whatever the design.
 */
function isStruck(played: PlayedText, participant: string, kind: Candidate['kind']): boolean {
  const { setup, script } = played;
  if (!setup.partitionable) return setup.names.includes(participant);
  if (isHolder(played, participant)) return kind !== 'kill';
  const actions = script.declarations.flatMap((declaration) => declaration.actions);
  return (
    participant === setup.served || actions.some((action) => action.does === 'call' && action.target === participant)
  );
}

/** @param stepMs the fault begins at the last multiple of this; at its exact time for 0. @param keepsEnd it is made longer by as much. */
function lineOf(
  played: PlayedText,
  sentence: FaultSentence,
  { fromMs }: Candidate,
  stepMs = 0,
  keepsEnd = false,
): string {
  if (stepMs === 0)
    return formatFaultSentence(
      sentence,
      Math.max(0, roundToMicros(fromMs - (lagOf(played, sentence) ?? 0))),
      played.script,
    );
  const atMs = Math.floor(fromMs / stepMs) * stepMs;
  const longer = keepsEnd &&
    sentence.forMs !== undefined && { forMs: sentence.forMs + Math.ceil((fromMs - atMs) / stepMs) * stepMs };
  return formatFaultSentence({ ...sentence, ...longer }, atMs, played.script);
}

/** The roundest first. None makes a fault longer by more than a hundredth of a second. */
const roundings = [[1000], [100], [10], [10, true], [1], [1, true], [0]] as const;

/** Puts the faults into the text, with start times as round as they can be. */
function addFaults(played: PlayedText, best: Counterexample, rules: SearchRules): FaultsInText | undefined {
  for (const [stepMs, keepsEnd] of roundings) {
    const lines = best.faults.map((fault) => lineOf(played, rules.sentenceOf(fault)!, fault, stepMs, keepsEnd));
    const text = withLines(played, lines);
    const { why: harm } = rules.endingOf(text);
    if (harm !== undefined && !isKnownHarm(rules.known ?? [], harm)) return { text, harm, lines };
  }
  return undefined;
}
