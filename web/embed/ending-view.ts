import { readEndingSettings } from '../../core/embedding/fence/ending-settings.ts';
import { captionFrom, type FenceSpec, SettingError } from '../../core/embedding/fence/figure-spec.ts';
import { type EndingInput, showEnding } from '../../core/pictures/views/ending.ts';
import type { CaptionedView } from './captioned-view.ts';
import { missing } from './not-loaded.ts';
import { noteFor } from './report-problems.ts';

/** Loads each lesson's `embed/LESSON-ending.js`. */
export type EndingFiles = Readonly<Record<string, () => Promise<{ default: EndingInput }>>>;

/** @throws with the first mistake. */
export async function endingView(spec: FenceSpec, files: EndingFiles): Promise<CaptionedView> {
  if (spec.mistakes?.[0]) throw noteFor(spec.mistakes[0]);
  try {
    const file = await files[readEndingSettings(spec, Object.keys(files))]!().catch(missing);
    const view = showEnding(file.default);
    return { ...view, caption: captionFrom(spec, view.title) };
  } catch (error) {
    throw error instanceof SettingError ? noteFor(error) : error;
  }
}
