/** What the attributes of `<zootrope-figure>` mean, for the element and for `zootrope check`. */
import { timeIn } from '../../../core/trace/time-in.ts';
import type { FigureRun, LessonFigures, Stop } from './lesson-figures.ts';
import { settingIn } from './settings.ts';

export type AttributeReader = (attribute: string) => string | null;

/** The instants at which a figure can stop, and the index of the first one shown. */
export interface StopList {
  stops: Stop[];
  at: number;
}

/** Whether the attributes ask for exactly this prebuilt run, so that the simulator isn't needed. */
export function isPrebuilt(
  read: AttributeReader,
  { seed, earlier }: Pick<LessonFigures, 'seed' | 'earlier'>,
  { knobs }: Pick<FigureRun, 'knobs'>,
): boolean {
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
  { id, told, beats }: Pick<LessonFigures, 'id' | 'beats'> & { told?: FigureRun },
  { figure, title }: Pick<FigureRun, 'figure' | 'title'>,
): StopList {
  const isStoryRun = figure === told?.figure;
  const stops: Stop[] = isStoryRun
    ? [...beats]
    : [...figure.told.filter(({ decisive }) => decisive), { atMs: figure.endMs, text: title }];
  const [beat, time] = [read('beat'), read('at')];
  if (beat !== null) {
    const at = stops.findIndex((stop) => [stop.beat, ...(stop.was ?? [])].map(String).includes(beat));
    if (!isStoryRun) throw new RangeError('only the run of a lesson’s story has beats; use "at", such as at="12s"');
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

/** A text has no story, so its figure stops at each decisive event and ends with `verdict`. */
export function textStops(read: AttributeReader, figure: FigureRun['figure'], verdict: string): StopList {
  return stopsFor(read, { id: 'text', beats: [] }, { figure, title: verdict });
}

/** The text that an element runs, with its line numbers. Prose in a lesson's element is only a fallback. */
export function ownText(read: AttributeReader, content: string): string {
  if (content.trim() === '') return '';
  if (read('lesson') === null) return content;
  // “Caption: two holders” and “lesson: two holders” are prose.
  const isMeant = (line: string) => isSetting(line) && /^\s*(?!lesson)[a-z]/.test(line);
  const lines = content.split('\n').map((line) => (isMeant(line) || /^\s*expect\b/.test(line) ? line : ''));
  return lines.some(isSetting) || isFenced(read, '') ? lines.join('\n') : '';
}

/** Whether an element needs the code that draws fences, which is far larger than that of its own timeline. */
export function isFenced(read: AttributeReader, text: string): boolean {
  // Only that code reads `two-holders/corrected`, and a time of day.
  const hasFenceForm = read('lesson')?.includes('/') || read('at')?.includes(':');
  return ['view', 'machine', 'design'].some(read) || hasFenceForm || text.split('\n').some(isSetting);
}

/** A typo such as `veiw: stage` counts, so that the fence can say what was meant. */
function isSetting(line: string): boolean {
  return settingIn(line) !== undefined || /^\s*\w+\s*[:=] *(stage|messages|statechart)\s*$/.test(line);
}
