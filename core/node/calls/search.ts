import type { PlayedText } from '../../authoring/language/offer-faults.ts';
import { fetchTimeoutIn, isSpoiled, verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import { CallsTextError } from '../../authoring/language/own-code/parse-calls.ts';
import {
  dropReply,
  lostReplies,
  searchFaults,
  type CallsSearch,
} from '../../authoring/language/own-code/search-calls.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import type { Gap } from '../../text/verdict.ts';
import { resultOf, type CallsResult, type LoggedRun } from './result.ts';
import { searchTrialCall, type RunWith, type TrialSearch } from './search-trial-call.ts';
import type { LostAs } from './virtual/options.ts';

/** `isFinal` is true for a run that may be reported. */
type RunText = (text: string, how: { isFinal: boolean; lostAs?: LostAs | undefined }) => Promise<LoggedRun>;

interface Findings extends CallsSearch {
  /** The option that `lines` need. */
  lostAs?: LostAs | undefined;
  /** About a run that held. */
  caveat?: string | undefined;
}

const failsSometimes: Gap = {
  code: 'spoiled',
  says: 'Your code fails with this fault only sometimes.',
  advice: 'Create its state inside the setup, so that every run starts afresh.',
};

const staysHalfOpen = 'Your code then stops sending requests, like a circuit breaker that stays half-open.';

const nothingToTry: Gap = {
  code: 'nothing-to-judge',
  says: 'The search found no fault to try.',
  advice: 'Write a fault into the scenario, or leave more time before the expectations begin.',
};

/**
 * Looks for the smallest fault that breaks the code, unless the text breaks it already.
 *
 * @param calm the run of the text as it is written.
 * @param remark what to add if nothing is found.
 * @param variesLoss false if the test has chosen what a lost message does.
 * @param assumption what to add to a finding.
 */
export async function searchCalls(
  calm: LoggedRun & { text: string },
  remark: string,
  runText: RunText,
  { variesLoss = false, assumption = '' } = {},
): Promise<CallsResult> {
  const asWritten = resultOf(calm, { remark });
  if (asWritten.status === 'broken' || calm.cut || isSpoiled(calm.run!.trace)) return asWritten;
  let { lackedRetryAfter } = calm;
  let found: Findings = await searchFaults(calm as PlayedText, async (changed) => {
    const played = await runText(changed, { isFinal: false });
    lackedRetryAfter ??= played.lackedRetryAfter;
    return played;
  });
  const runWith: RunWith = (lines, lostAs) =>
    runText(withLines(calm, lines), { isFinal: false, lostAs }).catch((error: unknown) => {
      if (!(error instanceof CallsTextError)) throw error;
      return undefined;
    });
  if (!found.lines && variesLoss) found = await searchLosses(calm as PlayedText, found, runWith);
  const trials = found.lines ? undefined : await searchTrialCall(calm as PlayedText, runWith, variesLoss);
  const isStuck = trials?.stuck?.isBroken;
  if (isStuck) found = { ...found, ...trials.stuck, mayBeShorter: false };
  found.unjudged += trials?.unjudged ?? 0;
  const { lines, lostAs, mayBeShorter } = found;
  if (lines) {
    const fault = lines.join('\n') || undefined;
    const played = await runText(withLines(calm, lines), { isFinal: true, lostAs });
    const shorter = mayBeShorter ? 'A shorter fault may do the same.' : '';
    const advice = lostAs ? `To repeat that, also set the option lostAs: '${lostAs}'.` : shorter;
    const remarks = [isStuck && `That hits the first request after an outage. ${staysHalfOpen}`, advice, assumption];
    const result = resultOf(played, { fault, remark: remarks.filter(Boolean).join(' '), isInSearch: true });
    return result.holds ? resultOf(played, { spoiler: failsSometimes, fault }) : result;
  }
  if (found.judged.length === 0) return asWritten.holds ? resultOf(calm, { spoiler: nothingToTry }) : asWritten;
  const caveat = found.caveat && !fetchTimeoutIn(calm) ? ` With lostAs: 'stall', ${found.caveat}` : '';
  const tried = describeTried(found, variesLoss) + describeTrials(trials!);
  return resultOf({ ...calm, lackedRetryAfter }, { remark: `${remark} ${tried}${caveat}`.trim(), isInSearch: true });
}

const withLines = ({ text }: { text: string }, lines: readonly string[]): string =>
  [text.trimEnd(), ...lines].join('\n');

/** So far, messages were lost whole and silently. Many clients act differently after a reset, or once they have the headers. */
async function searchLosses(calm: PlayedText, before: CallsSearch, runWith: RunWith): Promise<Findings> {
  const found: Findings = { ...before, judged: [...before.judged] };
  const probes = [
    { lostAs: 'reset' as const, lines: [dropReply(calm)] },
    ...lostReplies(calm).flatMap((lines) => (['stall', 'cut'] as const).map((lostAs) => ({ lostAs, lines }))),
  ];
  let unfinished: (typeof probes)[number] | undefined;
  for (const probe of probes) {
    const { lostAs, lines } = probe;
    const played = await runWith(lines, lostAs);
    if (!played) continue;
    const { status } = verdictOfCalls(played, { isInSearch: true });
    if (status === 'broken') return { ...found, ...probe };
    found.caveat ??= fetchTimeoutIn(played);
    if (status === 'holds') found.judged.push([{ type: lostAs }]);
    else if (played.cut?.limit === 'time') unfinished ??= probe;
    else if (played.cut || isSpoiled(played.run!.trace)) found.unjudged++;
  }
  return { ...found, ...unfinished };
}

function describeTrials({ stuck, recovered }: TrialSearch): string {
  if (stuck) {
    const option = stuck.lostAs ? ` with lostAs: '${stuck.lostAs}'` : '';
    const advice = 'Your scenario allows that; to forbid it, add a line such as “expect no failed call after 2 min”.';
    return ` It also added “${stuck.lines.join('” and “')}”${option}. ${staysHalfOpen} ${advice}`;
  }
  if (recovered === 0) return '';
  return ` It also made the first request after an outage fail in ${counted(recovered, 'ways')}, and your code went on calling.`;
}

const lossKinds: readonly string[] = ['reset', 'stall', 'cut'];

/** @param variesLoss false if the test has ruled out the other ways to lose a message. */
function describeTried({ judged, unjudged }: CallsSearch, variesLoss: boolean): string {
  const singles = judged.filter((faults) => faults.length === 1).flat();
  const nouns = {
    drop: 'lost messages',
    pause: 'pauses',
    kill: 'outages',
    fail: 'HTTP 503 errors',
    reset: 'resets',
    stall: 'stalled answers',
    cut: 'cut answers',
  };
  const kinds = Object.entries(nouns).flatMap(([kind, noun]) => {
    const lengths = singles.filter(({ type }) => type === kind).map(({ forMs = 0 }) => forMs);
    const upTo = kind !== 'pause' && kind !== 'kill' ? '' : ` of up to ${formatDuration(Math.max(0, ...lengths))}`;
    return lengths.length > 0 ? counted(lengths.length, noun) + upTo : [];
  });
  if (judged.length > singles.length) kinds.push(`${counted(judged.length - singles.length, 'pairs')} of faults`);
  const rest = unjudged > 0 ? ` It couldn’t judge ${counted(unjudged, 'more runs')}.` : '';
  if (kinds.length === 0) return '';
  const untried = Object.entries(nouns).flatMap(([kind, noun]) => {
    const isTried = judged.some((faults) => faults.some(({ type }) => type === kind));
    return isTried || (!variesLoss && lossKinds.includes(kind)) ? [] : noun;
  });
  const gap = untried.length > 0 ? ` Not tried: ${formatList(untried)}.` : '';
  return `That run had no added faults. The search tried ${formatList(kinds)}, and none breaks it.${gap}${rest}`;
}
