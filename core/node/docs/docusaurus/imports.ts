/**
 * Docusaurus compiles a page once and keeps the result until the page changes, and a remark plugin can't add to what that
 * depends on. So each figure is a module of its own, which the page imports through loader.ts.
 */
import { chunk } from '../../wire/chunks.ts';
import type { FigureBlock } from '../code-block.ts';
import type { FenceOptions } from '../fence-figure.ts';

/** What the loader is asked for: a figure, to check that an imported Markdown file gets its figures too, or else to check a page. */
export type LoaderRequest = { options?: FenceOptions | undefined; figure?: FigureBlock; importedBy?: string };

/** @param resource what the bundler resolves and reads for the loader. @returns a module's name in webpack's inline syntax. */
export function loaderModule(request: LoaderRequest, resource: string): string {
  return `!!${chunk('docusaurus-loader')}?${Buffer.from(JSON.stringify(request)).toString('base64url')}!${resource}`;
}

/** @returns the names of the Markdown files that some import statements ask for. Those with a loader of their own aren't pages. */
export function importedPages(statements: string): string[] {
  const found = statements.matchAll(/^(?:import|export)\s[^'"`]*?from\s*['"]([^'"!\n]+\.mdx?)['"]/gim);
  return [...found].map(([, name]) => name!);
}

/** @param name for the module's default export. @returns an MDX node with an import statement. */
export function importNode(module: string, name?: string): { type: string; value: string; data: object } {
  const specifiers = name ? [{ type: 'ImportDefaultSpecifier', local: { type: 'Identifier', name } }] : [];
  const body = [{ type: 'ImportDeclaration', specifiers, attributes: [], source: { type: 'Literal', value: module } }];
  return { type: 'mdxjsEsm', value: '', data: { estree: { type: 'Program', sourceType: 'module', body } } };
}
