import { decodeText } from '../text/decode.ts';
import { astroCacheKey } from './docs/astro/cache-key.ts';
import { guardedInAstro } from './docs/astro/in-astro.ts';
import { figureBlock, type BlockNode, type FigureBlock } from './docs/code-block.ts';
import { importedPages, importNode, loaderModule } from './docs/docusaurus/imports.ts';
import type { FenceOptions } from './docs/fence-figure.ts';
import { mayHaveFigure } from './docs/page-figures.ts';
import { pictureAfter } from './docs/picture-node.ts';

export type { FenceOptions };

interface Node extends BlockNode {
  children?: Node[];
  data?: object;
}

/**
 * The plugin for remark and the tools that are built on it, such as MDX, Docusaurus, and Astro before version 7. It is the module's
 * default export.
 *
 * @example
 * ```js
 * import zootrope from 'zootrope/remark';
 *
 * export const docs = { remarkPlugins: [[zootrope, { seeds: 50 }]] };
 * ```
 */
export default function zootrope(options?: FenceOptions) {
  return (tree: object, file: { path?: string | undefined; data?: object; value?: unknown }): void => {
    const { path = 'page', data = {}, value } = file;
    const source = value instanceof Uint8Array ? decodeText(value) : typeof value === 'string' ? value : '';
    // Docusaurus names its compiler.
    if ('compilerName' in data) return importFigures(tree as Node, path, source, options);
    guardedInAstro(path, options, ({ draw, check }) => {
      for (const [node, figure] of figuresIn(tree as Node, path, options))
        replace(node, { type: 'zootrope', data: draw(figure) });
      check(source);
    });
  };
}

Object.assign(zootrope, { toJSON: () => astroCacheKey() });

function importFigures(tree: Node, page: string, source: string, options: FenceOptions | undefined): void {
  if (mayHaveFigure(source)) tree.children!.push(importNode(loaderModule({ options }, page)));
  const statements = tree.children!.flatMap(({ type, value = '' }) => (type === 'mdxjsEsm' ? value : []));
  for (const name of importedPages(statements.join('\n')))
    tree.children!.push(importNode(loaderModule({ importedBy: page, options }, name)));
  for (const [at, [node, figure]] of [...figuresIn(tree, page, options)].entries()) {
    const name = `ZootropeFigure${at}`;
    replace(node, { type: 'mdxJsxFlowElement', name, attributes: [], children: [] });
    tree.children!.push(importNode(loaderModule({ figure, options }, page), name));
  }
}

/** Also removes the pictures that the figures replace. */
function figuresIn(tree: Node, page: string, options: FenceOptions | undefined): Map<Node, FigureBlock> {
  const figures = new Map<Node, FigureBlock>();
  function visit(node: Node): void {
    const figure = figureBlock(node, page, options);
    if (figure) figures.set(node, figure);
    else node.children?.forEach(visit);
  }
  visit(tree);
  removePictures(tree, figures);
  return figures;
}

/** @param above the pictures that were found among the node's siblings. */
function removePictures(node: Node, figures: ReadonlyMap<Node, unknown>, above: readonly object[] = []): void {
  const { children } = node;
  if (!children) return;
  const found = children.flatMap((child, at) => (figures.has(child) && pictureAfter(children, at)) || []);
  const pictures = [...above, ...found];
  if (pictures.length > 0) node.children = children.filter((child) => !pictures.includes(child));
  for (const child of children) removePictures(child, figures, found);
}

function replace(node: Node, replacement: Node): void {
  for (const key of Object.keys(node)) if (key !== 'position') Reflect.deleteProperty(node, key);
  Object.assign(node, replacement);
}
