/** Diagrams in Mermaid's syntax. Ids are generated and all text is escaped, so no name can be read as a keyword. */
import { stepTime } from '../../text/duration.ts';
import { initialMark, type WholeChart } from '../chart/chart.ts';
import type { ChartOutline } from '../chart/outline.ts';
import { wrapLines } from '../figure/shape.ts';
import { printable } from '../../text/printable.ts';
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

/** Has every state, nested as in the definition, and every transition between two of them. */
export function mermaidStates({ layout, texts }: WholeChart): string {
  const paths = Object.keys(layout.states);
  const idOf = (path: string) => `s${paths.indexOf(path)}`;
  const ends = Object.keys(layout.arrows).map((key) => key.split('>') as [string, string]);
  // Mermaid 11 drops an arrow from a state to one inside it, so that starts at an extra inner state.
  const inward = ends.filter(([from, to]) => to.startsWith(`${from}.`));
  const statesIn = (parent: string): string[] =>
    paths
      .filter((path) => path.split('.').slice(0, -1).join('.') === parent)
      .flatMap((path) => {
        const [name = '', ...words] = texts[path]!;
        const inner = statesIn(path);
        if (inward.some(([from]) => from === path)) inner.push(`state "(any state here)" as ${idOf(path)}any`);
        const label = [name.replace(initialMark, ''), words.join(' ')].filter(Boolean).map(escape);
        const state = `state "${label.join(inner.length > 0 ? ' · ' : '<br/>')}" as ${idOf(path)}`;
        return [
          ...(inner.length > 0 ? [`${state} {`, ...indent(inner), '}'] : [state]),
          ...(name.startsWith(initialMark) ? [`[*] --> ${idOf(path)}`] : []),
        ];
      });
  const arrows = ends.map((pair) => {
    const [from, to] = pair.map(idOf);
    return `${from}${inward.includes(pair) ? 'any' : ''} --> ${to}: ${escape(texts[pair.join('>')]!.join(' '))}`;
  });
  return ['stateDiagram-v2', ...indent([...statesIn(''), ...arrows])].join('\n');
}

/** Has the states and arrows of a reduced chart. @param initial the path of the machine's first state. */
export function mermaidOutline({ states, arrows }: ChartOutline, initial: string, note: string): string {
  const idOf = (path: string) => `s${states.findIndex((state) => state.path === path)}`;
  const wrapped = (text: string, width: number) => wrapLines(text, width, 13).map(escape).join('<br/>');
  const lines = [
    ...states.map(({ path, words }) => `state "${wrapped(words, 130)}" as ${idOf(path)}`),
    ...(states[0]!.path === initial ? ['[*] --> s0'] : []),
    ...arrows.map(({ from, to, words }) => `${idOf(from)} --> ${idOf(to)}: ${wrapped(words, 90)}`),
    `note left of s0: ${wrapped(note, 150)}`,
  ];
  return ['stateDiagram-v2', ...indent(lines)].join('\n');
}

export function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

/**
 * Mermaid reads `#59;` as a character. Two dollar signs would begin a formula, a leading dash a list, and `direction LR` is a
 * command anywhere in a line.
 */
export function escape(text: string): string {
  return printable(text)
    .replace(/\s+/g, ' ')
    .replace(/[#;:<>&"`%{}[\]\\*_@]|\$(?=\$)|(?<=direction) |^[-+](?= )/gi, (sign) => `#${sign.charCodeAt(0)};`);
}
