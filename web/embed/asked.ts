import { timeIn } from '../../core/trace/time-in.ts';
import type { FigureRun, LessonFigures, Stop } from '../build/figures.ts';

export type AttributeReader = (attribute: string) => string | null;

/** Where a figure can rest, and where it begins. */
export interface StopList {
  stops: Stop[];
  at: number;
}

/** Whether the site has made this run already, or the attributes ask for one of its own. */
export function isReady(read: AttributeReader, { seed, earlier }: LessonFigures, { knobs }: FigureRun): boolean {
  const asked = new Map(wordsIn(read('knobs')).map((word) => word.split('=', 2) as [string, string]));
  const isOwn = [...asked].some(([id, value]) => !Object.hasOwn(knobs, id) || value !== String(knobs[id]));
  const isEarlier = earlier?.every((id) => asked.has(id)) && !Object.keys(knobs).every((id) => asked.has(id));
  return (read('seed') ?? String(seed)) === String(seed) && !read('do') && !isOwn && !isEarlier;
}

/**
 * The run that is told rests at its beats, any other at its decisive events and its end.
 * @throws {RangeError} with what would be right, for a beat or a time that is not there.
 */
export function courseOf(
  read: AttributeReader,
  { id, told, beats }: LessonFigures,
  { figure, title }: FigureRun,
): StopList {
  const isTold = figure === told.figure;
  const stops: Stop[] = isTold
    ? [...beats]
    : [...figure.told.filter(({ decisive }) => decisive), { atMs: figure.endMs, text: title }];
  const [beat, time] = [read('beat'), read('at')];
  if (beat !== null) {
    const at = stops.findIndex((stop) => [stop.beat, ...(stop.was ?? [])].map(String).includes(beat));
    const there = beats.map((beat) => beat.beat).join(', ');
    if (at === -1) throw new RangeError(`"${id}" shows no beat "${beat}" here; it shows: ${there}`);
    return { stops, at };
  }
  // The question comes first; of any other run, all of it.
  if (time === null) return { stops, at: isTold ? 0 : stops.length - 1 };
  const atMs = timeIn(time) ?? (/^\d+(\.\d+)?$/.test(time) ? Number(time) : undefined);
  if (atMs === undefined) throw new RangeError(`"at" takes a time, such as 12s, not "${time}"`);
  const asked = Math.min(atMs, figure.endMs);
  const before = stops.filter((stop) => stop.atMs <= asked).length;
  const text = figure.told.findLast((event) => event.atMs <= asked)?.text ?? '';
  return { stops: stops.toSpliced(before, 0, { atMs: asked, text }), at: before };
}

export function wordsIn(text: string | null): string[] {
  return text?.split(/\s+/).filter((word) => word !== '') ?? [];
}

/**
 * Where “Open the lesson” leads: to the author's choice, to the lesson beside a script from another site, or to the site that
 * a copy of the script was built for.
 * @param from the address of the script. @param page the address of the page around the figure.
 * @returns null when there is no such place, or when it is unsafe: `javascript:` is code.
 */
export function lessonLink(
  read: AttributeReader,
  lesson: string,
  from: string,
  page: string,
  site?: string,
): string | null {
  const href = read('href');
  const [path, base] = href === null ? [`../${lesson}.html`, from] : [href, page];
  const published = href === null && site !== undefined ? `${site}${lesson}.html` : null;
  if (!URL.canParse(path, base)) return published;
  const url = new URL(path, base);
  if (!/^(https?|file):$/.test(url.protocol)) return published;
  const isElsewhere = url.protocol !== 'file:' && url.origin !== new URL(page).origin;
  return href !== null || isElsewhere ? url.href : published;
}

/**
 * The tokens of the site as those of a figure in a shadow root: on the host, each to be set from outside by its name with
 * `--zootrope-` before it. Light or dark is as the page around has it, and the type is the page's.
 */
export function shadowTokens(css: string): string {
  const [, rules = ''] = /:root\s*\{([^}]*)\}/.exec(css) ?? [];
  const tokens = [...rules.matchAll(/--([\w-]+):\s*([^;]+)/g)]
    .filter(([, name]) => !['serif', 'sans', 'mono', 'ease'].includes(name ?? ''))
    .map(([, name = '', value = '']) => `--${name}:var(--zootrope-${name},${value})`);
  return `:host{${tokens.join(';')}}`;
}
