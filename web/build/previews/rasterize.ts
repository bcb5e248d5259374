import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { crc32, deflateSync } from 'node:zlib';
import { cached, hashOf } from '../generator/cache.ts';
import { previewScale } from './link-previews.ts';

let started: Promise<Uint8Array[]> | undefined;

/** @returns the SVG of a link preview as PNG, in the site's own fonts. @param root the repository. @param name without `.png`. */
export async function rasterize(root: string, name: string, svg: string): Promise<Uint8Array> {
  const fontBuffers = await (started ??= start(root));
  const scale = previewScale(name);
  return cached(['picture', svg, scale, ...fontBuffers.map(hashOf)], undefined, () =>
    indexedPng(new Resvg(svg, { font: { fontBuffers }, fitTo: { mode: 'zoom', value: scale } }).render()),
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
const tolerance = 48;

/** Encodes an opaque picture with a palette, which takes a third of the bytes. Its fills stay exact. */
export function indexedPng({ width, height, pixels }: Bitmap): Uint8Array {
  const runs = runsIn(pixels, width);
  const counts = new Map<number, number>();
  for (const { colour, from, to } of runs) counts.set(colour, (counts.get(colour) ?? 0) + to - from);
  const palette = paletteOf(counts);
  const indexes = new Map([...counts.keys()].map((colour) => [colour, nearestIn(palette, channelsOf(colour))]));
  // Each row begins with a zero, for no filter.
  const rows = new Uint8Array((width + 1) * height);
  for (const { colour, from, to } of runs) {
    const zeros = Math.floor(from / width) + 1;
    rows.fill(indexes.get(colour)!, from + zeros, to + zeros);
  }
  return pngFile({ width, height }, palette, rows);
}

/** Neighbours in one row that have the same colour. Most of a picture is a few long ones. */
interface PixelRun {
  colour: number;
  from: number;
  to: number;
}

function runsIn(pixels: Uint8Array, width: number): PixelRun[] {
  const runs: PixelRun[] = [];
  let run: PixelRun | undefined;
  for (let at = 0; 4 * at < pixels.length; at++) {
    const colour = (pixels[4 * at]! << 16) | (pixels[4 * at + 1]! << 8) | pixels[4 * at + 2]!;
    if (run?.colour === colour && at % width > 0) run.to++;
    else runs.push((run = { colour, from: at, to: at + 1 }));
  }
  return runs;
}

/** Not by a library: those compress in JavaScript, which takes four times as long. Source: W3C, "PNG Specification". */
function pngFile(
  { width, height }: Omit<Bitmap, 'pixels'>,
  palette: readonly Channels[],
  rows: Uint8Array,
): Uint8Array {
  const [bitDepth, hasPalette] = [8, 3];
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', Uint8Array.of(...uint32(width), ...uint32(height), bitDepth, hasPalette, 0, 0, 0)),
    chunk('PLTE', Uint8Array.from(palette.flat())),
    chunk('IDAT', deflateSync(rows, { level: 8 })),
    chunk('IEND', new Uint8Array()),
  ]);
}

function chunk(type: string, data: Uint8Array): Uint8Array {
  const checked = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), checked, uint32(crc32(checked))]);
}

const uint32 = (value: number): Uint8Array => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);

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
