import { timeIn } from '../../core/trace/time-in.ts';
import type { FigureRun, LessonFigures, Stop } from '../build/figures.ts';

export type AttributeReader = (attribute: string) => string | null;

/** The instants at which a figure can stop, and the index of the first one shown. */
export interface StopList {
  stops: Stop[];
  at: number;
}

/** Whether the attributes ask for exactly this prebuilt run, so that the simulator isn't needed. */
export function isPrebuilt(read: AttributeReader, { seed, earlier }: LessonFigures, { knobs }: FigureRun): boolean {
  const asked = new Map(wordsIn(read('knobs')).map((word) => word.split('=', 2) as [string, string]));
  const hasCustomKnobs = [...asked].some(([id, value]) => !Object.hasOwn(knobs, id) || value !== String(knobs[id]));
  const isEarlier = earlier?.every((id) => asked.has(id)) && !Object.keys(knobs).every((id) => asked.has(id));
  return (read('seed') ?? String(seed)) === String(seed) && !read('do') && !hasCustomKnobs && !isEarlier;
}

/**
 * The story's run stops at its beats; any other run stops at its decisive events and at its end.
 * @throws {RangeError} for an unknown beat or an invalid time.
 */
export function stopsFor(
  read: AttributeReader,
  { id, told, beats }: LessonFigures,
  { figure, title }: FigureRun,
): StopList {
  const isStoryRun = figure === told.figure;
  const stops: Stop[] = isStoryRun
    ? [...beats]
    : [...figure.told.filter(({ decisive }) => decisive), { atMs: figure.endMs, text: title }];
  const [beat, time] = [read('beat'), read('at')];
  if (beat !== null) {
    const at = stops.findIndex((stop) => [stop.beat, ...(stop.was ?? [])].map(String).includes(beat));
    const known = beats.map((beat) => beat.beat).join(', ');
    if (at === -1) throw new RangeError(`"${id}" shows no beat "${beat}" here; it shows: ${known}`);
    return { stops, at };
  }
  // A story starts at its question; any other run is shown in full.
  if (time === null) return { stops, at: isStoryRun ? 0 : stops.length - 1 };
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
 * The target of “Open the lesson”: the `href` attribute, the lesson next to a script from another origin, or the site
 * that a self-hosted script was built for.
 * @param from the script's URL. @param page the URL of the embedding page.
 * @returns null if there is no target, or if it is unsafe, such as a `javascript:` URL.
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
 * Rewrites the site's design tokens for a shadow root. The embedding page can override `--NAME` with `--zootrope-NAME`.
 * The colour scheme and fonts are inherited from that page.
 */
export function shadowTokens(css: string): string {
  const [, rules = ''] = /:root\s*\{([^}]*)\}/.exec(css) ?? [];
  const tokens = [...rules.matchAll(/--([\w-]+):\s*([^;]+)/g)]
    .filter(([, name]) => !['serif', 'sans', 'mono', 'ease'].includes(name ?? ''))
    .map(([, name = '', value = '']) => `--${name}:var(--zootrope-${name},${value})`);
  return `:host{${tokens.join(';')}}`;
}
