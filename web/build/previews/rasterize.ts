import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { cached, hashOf } from '../generator/cache.ts';
import { indexedPng } from './indexed-png.ts';

let started: Promise<Uint8Array[]> | undefined;

/** @returns an SVG as PNG, in the site's own fonts. @param root the repository. */
export async function rasterize(root: string, svg: string): Promise<Uint8Array> {
  const fontBuffers = await (started ??= start(root));
  return cached(['picture', svg, ...fontBuffers.map(hashOf)], undefined, () =>
    indexedPng(new Resvg(svg, { font: { fontBuffers } }).render()),
  );
}

/** Starts the renderer. @returns its fonts. */
async function start(root: string): Promise<Uint8Array[]> {
  const from = createRequire(join(root, 'package.json'));
  await initWasm(readFileSync(from.resolve('@resvg/resvg-wasm/index_bg.wasm')));
  // The renderer reads neither variable nor compressed fonts: these are the site’s own, each at one weight.
  const fonts = join(root, 'web/style/fonts');
  return readdirSync(fonts)
    .filter((name) => name.endsWith('.ttf'))
    .map((name) => readFileSync(join(fonts, name)));
}
