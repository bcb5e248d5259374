import type { ELK } from 'elkjs';
import { type Diagram, type PlacedDiagram, statesIn } from '../../pictures/statechart/diagram.ts';
import { layOutDiagram } from '../../pictures/statechart/static/lay-out-diagram.ts';
import { UsageError } from '../../text/usage-error.ts';

/** Beyond this, a layout takes many seconds, and nobody could read it. */
const mostParts = 500;

/** Loads ELK, which the package has as a chunk of its own. @throws {UsageError} for a diagram that is too large. */
export async function placeDiagram(diagram: Diagram): Promise<PlacedDiagram> {
  if (statesIn(diagram.root).length + diagram.arrows.length > mostParts)
    throw new UsageError(
      `a figure can have at most ${mostParts} states and arrows; try "zootrope figure --machine FILE --format mermaid"`,
    );
  // Its types describe an ES module, but it is CommonJS.
  const module: { default: unknown } = await import('elkjs/lib/elk.bundled.js');
  const elk = new (module.default as new () => ELK)();
  return layOutDiagram(diagram, (graph) => elk.layout(graph));
}
