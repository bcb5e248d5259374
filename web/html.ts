import type { Placeholders } from './target.ts';

/** @returns a page with its double-brace placeholders filled in. */
export function fillTemplate(html: string, texts: Readonly<Placeholders>): string {
  return html.replace(/\{\{(\w+)\}\}/g, (place, name: string) => texts[name] ?? place);
}

/** @returns data in a form that can be embedded in a page's script. */
export function dataIn(data: unknown): string {
  return JSON.stringify(data).replaceAll('<', '\\u003c');
}
