import { captionFrom, type FenceSpec, harmExpectation } from '../../core/embedding/fence/figure-spec.ts';
import type { SteppedInput } from '../../core/pictures/views/stops.ts';
import { timeWithin } from '../../core/pictures/views/view.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { timeIn } from '../../core/trace/time-in.ts';
import { showTimeline, type TimelinePainter } from '../../core/pictures/views/timeline.ts';
import { type AttributeReader, isPrebuilt } from '../../lessons/kit/element/attributes.ts';
import type { LessonFigures } from '../../lessons/kit/element/lesson-figures.ts';
import type { FigureSettingName } from '../../lessons/kit/element/settings.ts';
import type { CaptionedView } from './captioned-view.ts';

/** All that `view="timeline"` needs of a variant's unchanged run. */
export interface PrebuiltTimeline extends SteppedInput, Pick<LessonFigures, 'seed' | 'earlier'> {
  variant: string;
  knobs: Knobs;
  title: string;
  /** The run's outcome. */
  says: string;
  /** The instant of each beat that this run reaches. */
  beats: [beat: string, atMs: number][];
}

/** What `embed/LESSON-timeline.js` exports. */
export interface TimelineFile {
  default: PrebuiltTimeline;
  variants: () => Promise<{ default: PrebuiltTimeline[] }>;
}

/** @param spec names the file's lesson. @returns undefined for a changed run, or for settings that need a closer look. */
export async function prebuiltTimeline(
  spec: FenceSpec,
  file: TimelineFile,
  drawTimeline: TimelinePainter,
): Promise<CaptionedView | undefined> {
  const read: AttributeReader = (name) => spec.settings[name as FigureSettingName]?.value ?? null;
  const lines = spec.text.split('\n').map((line) => line.trim());
  if (lines.some((line) => line !== '' && !harmExpectation.test(line))) return undefined;
  const found = await variantIn(file, read);
  if (!found || !isPrebuilt(read, found, found)) return undefined;
  const names = read('names');
  const timeline = names === null ? found : await withNames(names, found);
  const atMs = openingMs(read, found);
  if (!timeline || atMs === undefined) return undefined;
  const { title, says, figure, stage } = timeline;
  const view = showTimeline({ figure, stage, drawTimeline }, atMs === null ? undefined : () => atMs);
  return { ...view, title, caption: captionFrom(spec, title, says) };
}

async function variantIn(file: TimelineFile, read: AttributeReader): Promise<PrebuiltTimeline | undefined> {
  const [, afterSlash] = read('lesson')!.split('/');
  const id = read('variant') ?? afterSlash ?? file.default.variant;
  if (afterSlash !== undefined && afterSlash !== id) return undefined;
  return id === file.default.variant
    ? file.default
    : (await file.variants()).default.find(({ variant }) => variant === id);
}

/** @returns null if the settings name no moment, and undefined if this run doesn't have it. */
function openingMs(read: AttributeReader, { beats, figure }: PrebuiltTimeline): number | null | undefined {
  const at = read('at');
  const beat = read('beat');
  if (at === null) return beat === null ? null : new Map(beats).get(beat);
  return beat === null ? timeWithin(timeIn(at) ?? Infinity, figure, figure.endMs) : undefined;
}

/** @returns undefined for an unknown participant. */
async function withNames(names: string, timeline: PrebuiltTimeline): Promise<PrebuiltTimeline | undefined> {
  const { newNamesIn, withNewNames } = await import('../../lessons/kit/element/new-names.ts');
  try {
    return withNewNames(newNamesIn(names, timeline.figure), timeline);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
