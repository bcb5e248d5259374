import type { PlayedText } from '../../language/offer-faults.ts';
import { whySpoiled } from '../../language/own-code/calls-verdict.ts';
import { searchFaults, type CallsSearch } from '../../language/own-code/search-calls.ts';
import type { TextRun } from '../../language/run.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { resultOf, type CallsResult } from './result.ts';

/**
 * Looks for the smallest fault that breaks the code, unless the text breaks it already.
 *
 * @param calm the run of the text as it is written.
 * @param aboutSeeds a sentence, if several seeds were tried.
 * @param runText `isFinal` is true for a run that may be reported.
 */
export async function searchCalls(
  calm: TextRun & { text: string },
  aboutSeeds: string,
  runText: (text: string, isFinal: boolean) => Promise<TextRun>,
): Promise<CallsResult> {
  const asWritten = resultOf(calm, { remark: aboutSeeds });
  if (asWritten.status === 'broken' || calm.cut || whySpoiled(calm.run!.trace)) return asWritten;
  const found = await searchFaults(calm as PlayedText, (changed) => runText(changed, false));
  const fault = found.lines?.join('\n');
  if (fault !== undefined) {
    const played = await runText(`${calm.text.trimEnd()}\n${fault}`, true);
    const result = resultOf(played, { fault, remark: found.mayBeShorter ? 'A shorter fault may do the same.' : '' });
    return result.holds
      ? resultOf(played, { notTested: 'Your code fails with this fault only sometimes.', fault })
      : result;
  }
  if (found.judged.length === 0 && asWritten.holds)
    return resultOf(calm, { notTested: 'The search found no fault to try.' });
  return resultOf(calm, { remark: `${aboutSeeds} ${describeTried(found)}`.trim() });
}

function describeTried({ judged, unjudged }: CallsSearch): string {
  const singles = judged.filter((faults) => faults.length === 1).flat();
  const nouns = { drop: 'lost messages', pause: 'pauses', kill: 'outages', fail: 'HTTP 503 errors' };
  const kinds = Object.entries(nouns).flatMap(([kind, noun]) => {
    const lengths = singles.filter(({ type }) => type === kind).map(({ forMs = 0 }) => forMs);
    const upTo = kind === 'drop' || kind === 'fail' ? '' : ` of up to ${formatDuration(Math.max(0, ...lengths))}`;
    return lengths.length > 0 ? counted(lengths.length, noun) + upTo : [];
  });
  if (judged.length > singles.length) kinds.push(`${counted(judged.length - singles.length, 'pairs')} of faults`);
  const rest = unjudged > 0 ? ` It couldn’t judge ${counted(unjudged, 'more runs')} that reached a limit.` : '';
  return kinds.length > 0 ? `The search tried ${formatList(kinds)}, and none breaks it.${rest}` : '';
}
