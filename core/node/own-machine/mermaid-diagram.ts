import { escape, indent } from '../../frame/views/mermaid.ts';
import { statesIn, type Diagram, type DiagramState } from './diagram.ts';

export function mermaidDiagram({ root, arrows }: Diagram): string {
  const starts = new Set(statesIn(root).flatMap(({ id, kind }) => (kind === 'start' ? id : [])));
  function linesOf({ id, kind, name, details, children }: DiagramState): string[] {
    if (kind === 'start') return [`[*] --> ${arrows.find(({ from }) => from === id)!.to}`];
    const state = `state "${[name, ...details].map(escape).join(children.length > 0 ? ' · ' : '<br/>')}" as ${id}`;
    const inner = children.map(linesOf).flatMap((lines, at) => (kind === 'parallel' && at ? ['--', ...lines] : lines));
    if (children.length > 0) return [`${state} {`, ...indent(inner), '}'];
    return kind === 'final' ? [state, `${id} --> [*]`] : [state];
  }
  const transitions = arrows
    .filter(({ from }) => !starts.has(from))
    .map(
      ({ from, to, labels }) => `${from} --> ${to}${labels.length > 0 ? ': ' : ''}${labels.map(escape).join('<br/>')}`,
    );
  return ['stateDiagram-v2', ...indent([...linesOf(root), ...transitions])].join('\n');
}
