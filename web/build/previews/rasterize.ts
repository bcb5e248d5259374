import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { cached, hashOf } from '../generator/cache.ts';
import { encode } from 'fast-png';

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
  // The renderer can't read variable or compressed fonts, so these are static copies of the site's.
  const fonts = join(root, 'web/style/fonts');
  return readdirSync(fonts)
    .filter((name) => name.endsWith('.ttf'))
    .map((name) => readFileSync(join(fonts, name)));
}

/** Four bytes a pixel: red, green, blue, alpha. */
interface Bitmap {
  width: number;
  height: number;
  pixels: Uint8Array;
}

const paletteSize = 256;
/** A colour on this many pixels is a fill. The others are shades at anti-aliased edges, or small marks. */
const fillPixels = 2000;
/** Shades closer than this, as a distance in RGB, share an entry. Fewer of them compress better. */
const tolerance = 24;

/** Encodes an opaque picture with a palette, which takes a third of the bytes. Its fills stay exact. */
export function indexedPng({ width, height, pixels }: Bitmap): Uint8Array {
  const colours = new Uint32Array(width * height);
  const counts = new Map<number, number>();
  for (let at = 0; at < colours.length; at++) {
    const colour = (pixels[4 * at]! << 16) | (pixels[4 * at + 1]! << 8) | pixels[4 * at + 2]!;
    colours[at] = colour;
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
  const palette = paletteOf(counts);
  const indexes = new Map([...counts.keys()].map((colour) => [colour, nearestIn(palette, channelsOf(colour))]));
  const data = new Uint8Array(colours.length).map((_, at) => indexes.get(colours[at]!)!);
  return encode({ width, height, data, depth: 8, channels: 1, palette }, { zlib: { level: 9 } });
}

type Channels = [red: number, green: number, blue: number];

function channelsOf(colour: number): Channels {
  return [colour >> 16, (colour >> 8) & 255, colour & 255];
}

/** @param counts how many pixels have each colour. */
function paletteOf(counts: ReadonlyMap<number, number>): Channels[] {
  const palette: Channels[] = [];
  for (const [colour, count] of [...counts].sort(([, a], [, b]) => b - a)) {
    const channels = channelsOf(colour);
    if (count >= fillPixels || palette.every((entry) => distance(entry, channels) > tolerance)) palette.push(channels);
  }
  return palette.slice(0, paletteSize);
}

function nearestIn(palette: readonly Channels[], channels: Channels): number {
  const distances = palette.map((entry) => distance(entry, channels));
  return distances.indexOf(Math.min(...distances));
}

function distance(a: Channels, b: Channels): number {
  return Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}
