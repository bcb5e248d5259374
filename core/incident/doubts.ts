import type { Incident } from './incident.ts';
import type { ServerHistory } from './read-history.ts';
import { formatLongDuration } from '../text/duration.ts';
import { isoOf } from './time-text.ts';

/** Named one by one; the rest are counted. */
const mostGaps = 3;

/** What the logs do not tell, and how to find out, a sentence each. @param toMs how much of them matters. */
export function doubtsOf(
  { notes, gaps, unconfirmedFromMs, toldBy, fromMs, isMoment }: ServerHistory,
  { line, purpose }: Incident,
  toMs: number,
): string[] {
  const doubts = [
    ...notes.map((note) => `${note}.`),
    ...gaps
      .slice(0, mostGaps)
      .map((gap) => `Transactions are missing between ${isoOf(gap.fromMs)} and ${isoOf(gap.toMs)}.`),
  ];
  if (gaps.length > mostGaps) {
    const missingMs = gaps.slice(mostGaps).reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
    doubts.push(`So they are in ${gaps.length - mostGaps} more places, for ${formatLongDuration(missingMs)} in all.`);
  }
  if (isMoment) doubts.push('There are only snapshots: what came before and after is in the transaction logs.');
  if (gaps.length > 0) doubts.push('Another server’s logs, or an older copy, may have them.');
  if (toldBy === 'clients') doubts.push('Clients that kept no trace are not shown.');
  else if (!line.isWhole && purpose !== 'list' && (line.missedAt ?? [0]).includes(0))
    doubts.push(
      `There may have been others at ${line.path}: these logs begin at ${isoOf(fromMs)}, and the snapshot from before that would tell.`,
    );
  if (unconfirmedFromMs !== undefined && unconfirmedFromMs < toMs)
    doubts.push(
      `Changes after ${isoOf(unconfirmedFromMs)} are only in one server’s log and may never have been committed: add the other servers’ logs.`,
    );
  return doubts;
}
