import { fenceMarkup, type FenceOptions } from './docs/fence-figure.ts';

export type { FenceOptions };

type Rule = (tokens: never, at: number, settings: never, env: never, renderer: never) => string;

/** The part of markdown-it’s API that is used here. This package doesn’t depend on it. */
interface MarkdownIt {
  renderer: { rules: Record<string, Rule | undefined> };
}
interface Token {
  info: string;
  content: string;
  map: [number, number] | null;
}
/** Where VitePress and Eleventy put the path of a page. */
interface Env {
  realPath?: string;
  path?: string;
  page?: { inputPath?: string };
}

/** Draws the fences named `zootrope`, for markdown-it and what is built on it: `md.use(zootrope)`. */
export default function zootrope(md: MarkdownIt, options?: FenceOptions): void {
  const { rules } = md.renderer;
  const others = rules['fence'];
  rules['fence'] = (tokens: Token[], at: number, settings: never, env: Env | undefined, renderer: never) => {
    const { info, content, map } = tokens[at]!;
    if (!/^\s*zootrope(\s|$)/.test(info)) return others!(tokens as never, at, settings, env as never, renderer);
    const file = env?.realPath ?? env?.path ?? env?.page?.inputPath ?? 'page';
    return fenceMarkup(content.trimEnd(), { file, firstLine: (map?.[0] ?? 0) + 2 }, options);
  };
}
