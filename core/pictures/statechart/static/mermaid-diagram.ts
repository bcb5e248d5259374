import { type Diagram, type DiagramState, statesIn } from '../diagram.ts';
import { wrapLabels, wrapTexts } from './diagram-text.ts';
import { paintOf } from '../../shapes/colours.ts';
import { escape, indent } from '../../words/mermaid.ts';

/** Mermaid wraps the text of a state, but lets these grow wide. */
const wrapWidths = { arrow: 72, note: 150 };

export function mermaidDiagram(diagram: Diagram): string {
  const { root, arrows, isProse, note } = diagram;
  const starts = new Set(statesIn(root).flatMap(({ id, kind }) => (kind === 'start' ? id : [])));
  const transitions = arrows
    .filter(({ from }) => !starts.has(from))
    .map(({ from, to, heading, labels, code = [] }) => {
      const words = isProse ? wrapLabels({ labels }, wrapWidths.arrow) : labels;
      const lines = [
        ...(heading === undefined ? [] : wrapTexts([heading], wrapWidths.arrow).map(bold)),
        ...[...words, ...code].map(escape),
      ];
      return `${from} --> ${to}${lines.length > 0 ? ': ' : ''}${lines.join('<br/>')}`;
    });
  // Mermaid ignores the colours of nested states.
  const isUnframed =
    isProse && root.kind === 'compound' && !arrows.some(({ from, to }) => [from, to].includes(root.id));
  const states = (isUnframed ? root.children : [root]).flatMap((state) => stateLines(state, diagram));
  const notes = note
    ? [`note left of ${diagram.initial}: ${wrapTexts([note], wrapWidths.note).map(escape).join('<br/>')}`]
    : [];
  return ['stateDiagram-v2', ...indent([...states, ...transitions, ...notes, ...colourLines(root)])].join('\n');
}

function bold(text: string): string {
  return `<b>${escape(text)}</b>`;
}

function stateLines({ id, kind, name, details, code = [], children }: DiagramState, diagram: Diagram): string[] {
  if (kind === 'start') return [`[*] --> ${diagram.arrows.find(({ from }) => from === id)!.to}`];
  if (children.length > 0) {
    const inner = children
      .map((child) => stateLines(child, diagram))
      .flatMap((lines, at) => (kind === 'parallel' && at ? ['--', ...lines] : lines));
    return [`state "${[name, ...details].map(escape).join(' · ')}" as ${id} {`, ...indent(inner), '}'];
  }
  const title = diagram.isProse && kind !== 'any' ? bold(name) : escape(name);
  const state = `state "${[title, ...[...details, ...code].map(escape)].join('<br/>')}" as ${id}`;
  return kind === 'final' ? [state, `${id} --> [*]`] : [state];
}

/** The light theme's colours, with dark letters, can be read on a dark page too. */
function colourLines(root: DiagramState): string[] {
  const leaves = statesIn(root).filter(({ children }) => children.length === 0);
  return [...new Set(leaves.flatMap(({ tone }) => tone ?? []))].flatMap((tone) => {
    const { fill, stroke } = paintOf('rect', `${tone} ground`, 'light');
    const letters = paintOf('text', 'ink', 'light')['fill'];
    const ids = leaves.filter((state) => state.tone === tone).map(({ id }) => id);
    return [`classDef ${tone} fill:${fill},stroke:${stroke},color:${letters}`, `class ${ids.join(',')} ${tone}`];
  });
}
