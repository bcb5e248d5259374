/** Playwright's trace viewer serves attachments without their content type, and a browser shows no SVG without one. */
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { packageFile } from '../wire/version.ts';

/** Those that the site's fonts have. The renderer can't use the system's. */
const drawableText = /^[\n -~\u00a0«°·»×äéöü\u2009–—‘’“”…−]*$/;

let started: Promise<Uint8Array[]> | undefined;

/** @returns it in the light theme; undefined if its text has a character that would come out as a box. */
export async function figurePng(svg: string): Promise<Uint8Array | undefined> {
  if (!drawableText.test(svg)) return undefined;
  const fontBuffers = await (started ??= start());
  const light = svg.replace(/light-dark\((#\w+), ?#\w+\)/g, '$1');
  return new Resvg(light, { font: { fontBuffers }, fitTo: { mode: 'zoom', value: 1.5 } }).render().asPng();
}

/** Starts the renderer. @returns its fonts. */
async function start(): Promise<Uint8Array[]> {
  await initWasm(await readFile(createRequire(import.meta.url).resolve('@resvg/resvg-wasm/index_bg.wasm')));
  return Promise.all([500, 700].map((weight) => readFile(packageFile(`web/style/fonts/sans-${weight}.ttf`))));
}
