import { encode } from 'fast-png';

/** Four bytes a pixel: red, green, blue, alpha. */
interface Bitmap {
  width: number;
  height: number;
  pixels: Uint8Array;
}

const paletteSize = 256;

/**
 * Encodes an opaque picture with a palette, which takes a third of the bytes. A figure has a few flat colours, and they
 * stay exact: only rare shades at anti-aliased edges move to the nearest entry.
 */
export function indexedPng({ width, height, pixels }: Bitmap): Uint8Array {
  const colours = new Uint32Array(width * height);
  const counts = new Map<number, number>();
  for (let at = 0; at < colours.length; at++) {
    const colour = (pixels[4 * at]! << 16) | (pixels[4 * at + 1]! << 8) | pixels[4 * at + 2]!;
    colours[at] = colour;
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
  const commonest = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!);
  const palette = commonest.slice(0, paletteSize).map(channelsOf);
  const indexes = new Map(commonest.map((colour) => [colour, nearestIn(palette, channelsOf(colour))]));
  const data = new Uint8Array(colours.length).map((_, at) => indexes.get(colours[at]!)!);
  return encode({ width, height, data, depth: 8, channels: 1, palette }, { zlib: { level: 6 } });
}

type Channels = [red: number, green: number, blue: number];

function channelsOf(colour: number): Channels {
  return [colour >> 16, (colour >> 8) & 255, colour & 255];
}

function nearestIn(palette: readonly Channels[], [red, green, blue]: Channels): number {
  const distances = palette.map((entry) => (entry[0] - red) ** 2 + (entry[1] - green) ** 2 + (entry[2] - blue) ** 2);
  return distances.indexOf(Math.min(...distances));
}
