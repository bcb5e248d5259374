import { sequenceDrawings } from '../../pictures/sequence/sequence-drawing.ts';
import type { Sequence, SequenceRow } from '../../pictures/sequence/sequence.ts';
import { svgInPage } from '../../pictures/shapes/in-page.ts';
import { formatClock } from '../../text/duration.ts';
import { steppablePage } from './steppable-page.ts';

/** A page that steps through a sequence diagram, with a sentence for each row. It opens at the first fault or harm. */
export function stepsPage(
  sequence: Sequence,
  steps: readonly { text: string; row: SequenceRow }[],
  title: string,
  lead: string,
): string {
  const { rows, times } = sequence;
  const endMs = times === 'precise' ? Infinity : rows.at(-1)!.atMs;
  const drawing = sequenceDrawings(sequence);
  return steppablePage(
    {
      title,
      stops: steps.map(({ row: { atMs }, text }) => ({ atMs, time: formatClock(atMs, endMs), text })),
      initial: Math.max(
        0,
        rows.findIndex(({ look }) => look === 'fault' || look === 'harm'),
      ),
      draw(stop, size) {
        const form = size === 'narrow' ? size : 'wide';
        return svgInPage(drawing(form, [stop, stop]), form, { title });
      },
    },
    lead || undefined,
  );
}
