import { fileURLToPath } from 'node:url';
import { astroCacheKey } from './docs/astro/cache-key.ts';
import { guardedInAstro } from './docs/astro/in-astro.ts';
import { figureBlock, type BlockNode } from './docs/code-block.ts';
import type { FenceOptions } from './docs/fence-figure.ts';
import { pictureAfter, type MarkdownNode } from './docs/picture-node.ts';

export type { FenceOptions };

/** The part of a visitor’s context that is used here. */
interface Context {
  fileURL?: URL | undefined;
  source?: string;
  /** The same object for all the nodes of a page. */
  data?: object;
  parent?(node: never): object | undefined;
  indexOf?(node: never): number | undefined;
  removeNode?(node: never): void;
}

/** Its `data` says which element it becomes. Sätteri 0.9 takes only the standard types of nodes. */
interface FigureNode {
  type: 'blockquote';
  children: [];
  data: Record<string, unknown>;
}

/**
 * Makes the plugin for Sätteri, the Markdown processor of Astro 7. It is the module's default export, and unlike the other two plugins,
 * you call it yourself.
 *
 * @example
 * ```js
 * import zootrope from 'zootrope/satteri';
 *
 * export const options = { mdastPlugins: [zootrope({ seeds: 50 })] };
 * ```
 */
export default function zootrope(options?: FenceOptions) {
  const checkedPages = new WeakSet<object>();
  function visit(node: object, context: Context): FigureNode | undefined {
    const page = context.fileURL ? fileURLToPath(context.fileURL) : 'page';
    return guardedInAstro(page, options, ({ draw, check }) => {
      const figure = figureBlock(node as BlockNode, page, options);
      if (!checkedPages.has(context.data ?? context)) check(context.source ?? '');
      checkedPages.add(context.data ?? context);
      if (!figure) return undefined;
      removePicture(node, context);
      return { type: 'blockquote', children: [], data: draw(figure) };
    });
  }
  return {
    name: 'zootrope',
    options: { position: true },
    code: visit,
    html: visit,
    mdxJsxFlowElement: visit,
    mdxJsxTextElement: visit,
    mdxFlowExpression: visit,
    mdxTextExpression: visit,
    mdxjsEsm: visit,
    toJSON: () => astroCacheKey(options),
  };
}

function removePicture(fence: object, context: Context): void {
  const parent = context.parent?.(fence as never) as MarkdownNode | undefined;
  const at = context.indexOf?.(fence as never);
  const picture = at === undefined ? undefined : pictureAfter(parent?.children ?? [], at);
  if (picture) context.removeNode?.(picture as never);
}
