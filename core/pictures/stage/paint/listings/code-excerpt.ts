import type { CodeLine, StageListing } from '../../stage.ts';

/** Only a page folds these, since its reader can open them again. */
const keptTopics = new Set(['failure rate', 'late answers', 'backoff']);

/** A picture can't scroll, so it shows the lines of a topic as one row. That row has the index of the first. */
function rowsOf({ lines }: StageListing): [number, CodeLine][] {
  return lines.flatMap((line, index): [number, CodeLine][] => {
    const { topic } = line;
    if (topic === undefined || keptTopics.has(topic)) return [[index, line]];
    if (lines[index - 1]?.topic === topic) return [];
    const { length } = lines.filter((other) => other.topic === topic);
    return [[index, { text: `# ${topic}: ${length} lines folded` }]];
  });
}

export function shownLineCount(listing: StageListing | undefined): number {
  return listing ? Math.min(rowsOf(listing).length, listing.window ?? Infinity) : 0;
}

/** @returns the lines that are shown around one of them, each with its index. */
export function linesAround(listing: StageListing, line: number): [number, CodeLine][] {
  const rows = rowsOf(listing);
  const count = shownLineCount(listing);
  const first = Math.max(0, Math.min(line - Math.floor(count / 2), rows.length - count));
  return rows.slice(first, first + count);
}
