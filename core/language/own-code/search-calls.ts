/** Sets the search for faults on somebody's own code. */
import type { RunEnding } from '../../search/attempts.ts';
import type { Candidate } from '../../search/candidates.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { calledName } from '../judge/event-times.ts';
import { spellingOf, type PlayedText } from '../offer-faults.ts';
import type { FaultSentence } from '../parse/faults.ts';
import type { TextRun } from '../run.ts';
import { breakingWith } from '../search-faults.ts';
import { verdictOfCalls } from './calls-verdict.ts';
import { CallsTextError } from './parse-calls.ts';
import { withAnswers } from './with-answers.ts';

/** Real libraries are far slower than machines, and a test has a few seconds. */
const limits = { records: 12_000, recordsWithPairs: 12_000, pairs: 30, maxMoments: 4 };

export interface CallsSearch {
  /** The smallest faults that break the code; or else some under which it doesn't finish, or can't be judged. */
  lines: readonly string[] | undefined;
  /** The faults of each run that could be judged. */
  judged: FaultSentence[][];
  unjudged: number;
}

export async function searchFaults(
  calm: PlayedText,
  runText: (text: string) => Promise<TextRun>,
): Promise<CallsSearch> {
  const found: CallsSearch = { lines: undefined, judged: [], unjudged: 0 };
  const endings = new Map<string, RunEnding>([
    [calm.text.trimEnd(), { verdict: 'holds', records: calm.run.trace.records }],
  ]);

  async function attempt(text: string): Promise<RunEnding> {
    const played = await runText(text).catch((error: unknown) => {
      // A fault can take a text beyond a limit.
      if (!(error instanceof CallsTextError)) throw error;
    });
    if (!played) return { verdict: 'unknown', records: [] };
    const { status: verdict, why } = verdictOfCalls(played);
    const added = played.script.faults.slice(calm.script.faults.length);
    const { header, records } = played.run!.trace;
    const isSpoiled = header.ownCode?.untested !== undefined;
    if (verdict !== 'unknown') found.judged.push(added.map(({ fault }) => fault));
    else if (played.cut) found.unjudged++;
    if (isSpoiled || (verdict === 'unknown' && played.cut?.limit === 'time' && added.length === 1))
      found.lines ??= added.map((fault) => fault.text);
    return { verdict, ...(verdict === 'broken' && { why }), records };
  }

  const rules = { limits, isFrugal: true, sentenceOf: (fault: Candidate) => fairFault(calm, fault) };
  const { lines = found.lines } = await withAnswers(
    (endingOf: (text: string) => RunEnding) => breakingWith(calm, { ...rules, endingOf }).next().value,
    async (text) => endings.get(text) ?? endings.set(text, await attempt(text)).get(text)!,
  );
  return { ...found, lines: lines?.map((line) => line.replace(/^0 s: /, '')) };
}

/**
 * Only what a client can be expected to survive. A bank that is killed forgets its keys, which no client can make up for.
 * To the client, a delay or a partition is a pause.
 */
function fairFault(played: PlayedText, { kind, targets, first, lastsMs: forMs }: Candidate): FaultSentence | undefined {
  const { served, partitionable } = played.setup;
  const isService = (who: string) => who === participantOf(served!);
  const isFair = kind === 'drop' || (isService(targets[0]!) && (kind === 'kill' ? partitionable : first === 'timers'));
  if (!isFair) return undefined;
  const names = targets.map(
    (who) => spellingOf(played, who, 'first') ?? (isService(who) ? calledName(played.setup)! : who),
  );
  return { type: kind, targets: names, ...(kind !== 'drop' && { forMs }) };
}
