import { formatList } from '../../text/sentence.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { connectionLimit } from '../../zk/connection-limit.ts';

const mostNamed = 3;

/** @returns a sentence if the server kept participants out, so that the run isn't the one that was meant. */
export function whyKeptOut(
  { records }: { records: readonly TraceRecord[] },
  nameOf: (who: string) => string = (who) => who,
): string | undefined {
  const end = records.at(-1);
  const all = end?.kind === 'end' ? (end.keptOut ?? []) : [];
  if (all.length === 0) return undefined;
  const others = all.length > mostNamed ? [`${all.length - mostNamed} more`] : [];
  const names = formatList([...all.slice(0, mostNamed).map(nameOf), ...others]);
  return `The server refused the connections of ${names}, probably at ${connectionLimit}.`;
}
