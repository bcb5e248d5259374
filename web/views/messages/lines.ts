import type { Flight } from '../../../core/frame/stage/messages.ts';

interface Spot {
  x: number;
  y: number;
}

/** A message as a line from lane to lane. */
export interface MessageLine {
  flight: Flight;
  tone: 'call' | 'talk' | 'no';
  start: Spot;
  end: Spot;
  /** There is no room for an end marker. */
  short: boolean;
}

/** Messages that look the same, batched into one set of paths. */
export interface Strokes {
  key: string;
  tone: MessageLine['tone'];
  short: boolean;
  lost: boolean;
  /** Three paths: the lines, the ends of requests, the ends of replies. */
  lines: string;
  filled: string;
  hollow: string;
}

/** Batches messages by appearance, so that the number of SVG elements doesn't grow with the number of messages. */
export function batchLines(lines: readonly MessageLine[]): Strokes[] {
  const found = new Map<string, Strokes>();
  for (const { flight, tone, start, end, short } of lines) {
    const key = `${tone} ${short ? 'short' : 'long'} ${flight.lost ? 'lost' : ''}`;
    const strokes = found.get(key) ?? { key, tone, short, lost: flight.lost, lines: '', filled: '', hollow: '' };
    found.set(key, strokes);
    strokes.lines += `M${round(start.x)} ${round(start.y)}L${round(end.x)} ${round(end.y)}`;
    if (flight.endMs === null || flight.lost || short) continue;
    strokes[flight.kind === 'request' ? 'filled' : 'hollow'] += `M${round(end.x - 3)} ${round(end.y)}${circle}`;
  }
  return [...found.values()];
}

const circle = 'a3 3 0 1 0 6 0a3 3 0 1 0 -6 0';

function round(place: number): number {
  return Math.round(place * 10) / 10;
}

/** The hit radius of a message's line, in pixels. */
const reach = 6;

/** @returns the nearest message within reach of a point. Short ones are skipped, since they can't be told apart. */
export function lineAt(lines: readonly MessageLine[], { x, y }: Spot): MessageLine | undefined {
  let [nearest, least]: [MessageLine | undefined, number] = [undefined, reach];
  for (const line of lines) {
    if (line.short) continue;
    const { start, end } = line;
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const along = Math.min(1, Math.max(0, ((x - start.x) * dx + (y - start.y) * dy) / (dx * dx + dy * dy || 1)));
    const far = Math.hypot(start.x + along * dx - x, start.y + along * dy - y);
    if (far <= least) [nearest, least] = [line, far];
  }
  return nearest;
}
