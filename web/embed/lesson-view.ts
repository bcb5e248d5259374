import type { Catalog } from '../../core/embedding/fence/catalog.ts';
import { captionFrom } from '../../core/embedding/fence/figure-spec.ts';
import { withDoubts } from '../../core/embedding/fence/lesson-coverage.ts';
import { playLesson, withPrimerSettings } from '../../core/embedding/fence/named-lesson.ts';
import { titleIn } from '../../core/embedding/fence/read-spec.ts';
import type { CaptionedView, ViewOrder } from './captioned-view.ts';
import { loadView, withSpec } from './load-view.ts';

/** Simulates a lesson, a primer or a playground set. The export of `embed/lesson-view.js`. */
export function lessonView(order: ViewOrder, catalog: Catalog): Promise<CaptionedView> {
  return withSpec(order, async (written) => {
    const spec = withPrimerSettings(catalog, written);
    const lesson = playLesson(catalog, spec);
    const { run } = lesson;
    const says = withDoubts(lesson);
    const view = await loadView(spec, run, order);
    return { ...view, caption: captionFrom(spec, titleIn(spec) ?? view.title, says) };
  });
}
