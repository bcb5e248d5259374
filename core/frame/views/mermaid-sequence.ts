import { stepTime } from '../../text/duration.ts';
import { wrapLines } from '../figure/shape.ts';
import { escape, indent } from './mermaid.ts';
import { arrowLabel, hasNote, type SequenceExcerpt } from './sequence.ts';

export function mermaidSequence({ columns, rows, omitted }: SequenceExcerpt): string {
  // A note needs a participant to stand over.
  const names = columns.length > 0 ? columns.map(({ name }) => name) : ['The run'];
  const everyone = names.length > 1 ? `p0,p${names.length - 1}` : 'p0';
  const noteWidth = Math.max(220, 150 * (names.length - 1));
  const note = (text: string) => `Note over ${everyone}: ${wrapLines(text, noteWidth, 13).map(escape).join('<br/>')}`;
  const body = rows.flatMap((row) => [
    ...row.arrows.map(({ message, from, to }) => {
      const arrow = message.isLost ? '--x' : message.ended ? '->>' : '-->>';
      return `p${from}${arrow}p${to}: ${escape(arrowLabel(message))}`;
    }),
    ...(hasNote(row) ? [note(`${stepTime(row.step, rows.at(-1)!.step.atMs)} · ${row.step.text}`)] : []),
    ...(row.step.expected ? [note(row.step.expected)] : []),
  ]);
  const participants = names.map((name, i) => `participant p${i} as ${escape(name)}`);
  return ['sequenceDiagram', ...indent([...participants, ...body, note(omitted)])].join('\n');
}
