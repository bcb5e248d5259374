import { fenceFigure, type FenceOptions } from './docs/fence-figure.ts';

export type { FenceOptions };

/** The fields of an mdast node that are used here. */
interface Node {
  type: string;
  lang?: string | null;
  value?: string;
  position?: { start: { line: number } } | undefined;
  children?: Node[];
  data?: object;
}

/** Draws the fences named `zootrope`, for remark and what is built on it: `remarkPlugins: [zootrope]`. */
export default function zootrope(options?: FenceOptions) {
  return (tree: object, { path = 'page' }: { path?: string | undefined }): void => draw(tree as Node, path, options);
}

function draw(node: Node, file: string, options: FenceOptions | undefined): void {
  if (node.type !== 'code' || node.lang !== 'zootrope') {
    for (const child of node.children ?? []) draw(child, file, options);
    return;
  }
  const firstLine = (node.position?.start.line ?? 0) + 1;
  const { tagName, properties, children } = fenceFigure(node.value ?? '', { file, firstLine }, options);
  // MDX doesn't accept raw HTML, so the figure is passed as elements.
  node.type = 'zootrope';
  node.data = { hName: tagName, hProperties: properties, hChildren: children };
  delete node.value;
  delete node.lang;
}
