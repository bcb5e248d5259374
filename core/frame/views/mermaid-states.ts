import { initialMark, type WholeChart } from '../chart/chart.ts';
import type { ChartOutline } from '../chart/outline.ts';
import { wrapLines } from '../figure/shape.ts';
import { escape, indent } from './mermaid.ts';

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
