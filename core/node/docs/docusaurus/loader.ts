/** The webpack and Rspack loader behind the imports that imports.ts adds to a page. */
import { relative, sep } from 'node:path';
import { markupOf } from '../../../pictures/shapes/svg.ts';
import { checkBuiltPage } from '../built-page.ts';
import type { FigureBlock } from '../code-block.ts';
import { FenceError, fenceFigure, reportFlaw, type FenceOptions } from '../fence-figure.ts';
import { fencesIn } from '../fences.ts';
import { stepperUrl } from '../steps.ts';
import { importedPages, loaderModule, type LoaderRequest } from './imports.ts';

interface Rule {
  include?: unknown;
  use?: unknown;
}

/** The part of a loader's context that is used here. */
interface LoaderContext {
  query: string;
  resourcePath: string;
  mode: string;
  cacheable(isCacheable: boolean): void;
  addDependency(file: string): void;
  _compiler: { options: { module: { rules: (Rule | undefined)[] } } };
}

export default function loader(this: LoaderContext, source: string): string {
  const request = JSON.parse(Buffer.from(this.query.slice(1), 'base64url').toString()) as LoaderRequest;
  // A build checks every figure anew, so it needn't know what a machine imports or which Zootrope drew the last one.
  this.cacheable(this.mode !== 'production');
  try {
    const { figure, importedBy, options } = request;
    if (figure) return figureModule(this, figure, options);
    return importedBy === undefined ? pageCheck(this, source, options) : importCheck(this, source, importedBy, options);
  } catch (error) {
    // The bundler prints the stack, which would bury the message.
    if (error instanceof FenceError) error.stack = error.message;
    throw error;
  }
}

/** React leaves markup that it gets as a string alone, and the theme doesn't replace its elements with components. */
function figureModule(context: LoaderContext, { text, ...at }: FigureBlock, options: FenceOptions | undefined): string {
  const onFile = (file: string) => context.addDependency(file);
  const html = markupOf(fenceFigure(text, { ...at, onFile }, options, false));
  // The development server tries again at every change, since the cause may be a file that is still missing.
  if (html.includes('role="alert"')) context.cacheable(false);
  return `import { createElement } from 'react';
${html.includes(' data-zootrope=') ? `import '${stepperUrl}';` : ''}
const dangerouslySetInnerHTML = { __html: ${JSON.stringify(html)} };
export default () => createElement('div', { dangerouslySetInnerHTML });`;
}

/** @returns an empty module. */
function pageCheck(context: LoaderContext, source: string, options: FenceOptions | undefined): string {
  checkBuiltPage(source, context.resourcePath, { ...options, onFile: (file) => context.addDependency(file) });
  return '';
}

/** Docusaurus compiles a file outside the folders of its content plugins without any of the site's remark plugins. */
function importCheck(context: LoaderContext, source: string, importedBy: string, options?: FenceOptions): string {
  const file = context.resourcePath;
  const rule = ruleFor(context, file);
  if (rule && (rule === ruleFor(context, importedBy) || hasOurPlugin(rule))) return '';
  const [fence] = fencesIn(source, 'mdx');
  if (fence) {
    const says = 'This fence is not drawn, because Docusaurus compiles its file without zootrope/remark.';
    const advice = `Move the file into the folder of ${relative('', importedBy)}, and begin its name with "_".`;
    const place = { file: relative('', file), firstLine: fence.line };
    reportFlaw({ code: 'misspelt', says, advice, hidesFigure: true }, place, options);
  }
  pageCheck(context, source, options);
  return importedPages(source)
    .map((name) => `import ${JSON.stringify(loaderModule({ importedBy, options }, name))};`)
    .join('\n');
}

/** @returns the rule by which a content plugin compiles a Markdown file. */
function ruleFor({ _compiler }: LoaderContext, file: string): Rule | undefined {
  const holds = (path: unknown) => typeof path === 'string' && !relative(path, file).startsWith(`..${sep}`);
  return _compiler.options.module.rules.find((rule) => pluginsOf(rule) && [rule?.include].flat().some(holds));
}

function pluginsOf(rule: Rule | undefined): unknown[] | undefined {
  type Use = { options?: { remarkPlugins?: unknown[]; beforeDefaultRemarkPlugins?: unknown[] } } | undefined;
  const { remarkPlugins, beforeDefaultRemarkPlugins = [] } = ([rule?.use].flat()[0] as Use)?.options ?? {};
  return remarkPlugins && [...remarkPlugins, ...beforeDefaultRemarkPlugins].flat();
}

/** Docusaurus loads its configuration with a module system of its own, so the plugin isn't the function that we could import. */
function hasOurPlugin(rule: Rule): boolean {
  return pluginsOf(rule)!.some((plugin) => typeof plugin === 'function' && plugin.name === 'zootrope');
}
