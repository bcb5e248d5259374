import type { Diagram } from '../../pictures/statechart/diagram.ts';
import { svgFile } from '../../pictures/shapes/in-page.ts';
import { markupOf } from '../../pictures/shapes/svg.ts';
import { diagramDrawing } from '../../pictures/views/machine.ts';
import { mermaidDiagram } from '../../pictures/statechart/static/mermaid-diagram.ts';
import { pageOf } from '../docs/html-page.ts';
import { placeDiagram } from '../own-machine/place-diagram.ts';

/** A large chart scrolls, since shrinking would make it unreadable. On paper it has to shrink. */
const fullSize =
  '<style>@media screen { body { max-width: max-content } svg { width: revert-layer } main { overflow-x: auto } }</style>';

export async function renderDiagram(diagram: Diagram, format: 'svg' | 'html' | 'mermaid'): Promise<string> {
  if (format === 'mermaid') return `${mermaidDiagram(diagram)}\n`;
  const title = diagram.root.name;
  const placed = await placeDiagram(diagram);
  const initial = placed.layout.states[diagram.initial]!;
  const svg = markupOf(svgFile(diagramDrawing(placed), { title }));
  if (format === 'svg') return `${svg}\n`;
  const centreInitial = `<script>const main = document.querySelector('main');
main.scrollLeft = ${initial.x + initial.width / 2} - main.firstChild.viewBox.baseVal.x - main.clientWidth / 2</script>`;
  return pageOf(title, `${fullSize}\n<main tabindex="0">${svg}</main>\n${centreInitial}`);
}
