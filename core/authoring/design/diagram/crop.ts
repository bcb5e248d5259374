/** Which rows of a run are drawn. */
import { latencyMs } from '../../../machines/program/design-protocol.ts';
import type { SequenceEntry, TimedPeriod } from '../../../pictures/sequence/rows/entry.ts';
import type { DesignRun } from '../design.ts';
import type { DraftRow } from './draft.ts';
import { latencyIn } from './journey.ts';

/** An exchange that begins at the end of the crop is drawn whole, if it is this short. */
const exchangeHops = 20;

/** A note from before the crop stays if it names a bar that reaches into it. */
export function cropAsShown(
  entries: readonly SequenceEntry[],
  periods: readonly TimedPeriod[],
  run: DesignRun,
): SequenceEntry[] {
  const { fromMs = 0, toMs = Infinity } = run.plan.show;
  const hopMs = latencyIn(run);
  const firstSeq = entries.find(({ row }) => row.atMs >= fromMs)?.seq ?? Infinity;
  const lasting = new Set(periods.flatMap(({ from, to }) => (!to || to.seq >= firstSeq ? from.seq : [])));
  const end = entries.findIndex(
    ({ row: { atMs } }, index) =>
      atMs > toMs + exchangeHops * hopMs || (atMs > toMs && atMs - (entries[index - 1]?.row.atMs ?? 0) > 3 * hopMs),
  );
  return entries
    .slice(0, end < 0 ? undefined : end)
    .filter(({ row, seq }) => seq >= firstSeq || (row.is === 'note' && lasting.has(seq)));
}

const mostRowsAfter = 3;

/**
 * Once a `claim.always` is broken, only the immediate consequences matter, and the rest of the race.
 * A request that is drawn keeps its refusal, or it would seem to have succeeded.
 *
 * @param drafts of the entries.
 */
export function cropAfterBreak(
  entries: readonly SequenceEntry[],
  drafts: readonly DraftRow[],
  { claims }: DesignRun,
): SequenceEntry[] {
  if (!entries.some(({ row }) => row.decisive) || claims.some(({ claim, holds }) => !holds && claim.kind === 'end'))
    return [...entries];
  const last = entries.findLastIndex(({ row }) => Boolean(row.decisive) || row.isRacing);
  const untilMs = entries[last]!.row.atMs + exchangeHops * latencyMs;
  const end = entries.findIndex(
    ({ row }, index) =>
      index > last &&
      (index > last + mostRowsAfter || row.atMs > untilMs || row.look === 'request' || row.look === 'phase'),
  );
  if (end < 0) return [...entries];
  const arrived = new Set(
    drafts.slice(0, end).flatMap(({ row, call }) => (row.is === 'message' && row.course !== 'departs' && call) || []),
  );
  return entries.filter(({ row }, index) => index < end || (row.look === 'error' && arrived.has(drafts[index]!.call!)));
}
