/** Stands in for core/node/views/package-data.ts. It has only what the page's figures have asked for so far. */
import { beats, figureTexts, loadCharts } from 'zootrope:view-data';
import type * as InNode from '../../core/node/views/package-data.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';

const lessonFiles = import.meta.glob<Lesson>(['../../lessons/*/lesson.ts', '!../../lessons/kit/**'], {
  import: 'default',
});
let charts: ReturnType<typeof InNode.builtCharts>;

export const catalog: typeof InNode.catalog = { lessons: [], primers: [], primerModels: [], allSets: [] };
export const builtCharts: typeof InNode.builtCharts = () => charts;
export const readFigureText: typeof InNode.readFigureText = ({ id }) => figureTexts[id]!;
export const storyBeats: typeof InNode.storyBeats = ({ id }) => beats[id]!;

export async function prepareCharts(): Promise<void> {
  charts = (await loadCharts()).default;
}

/** Loads one lesson. Any other id loads the whole catalog, which also gives a typo its suggestion. */
export async function prepareLesson(id: string): Promise<void> {
  if (Object.hasOwn(figureTexts, id)) {
    const lesson = await lessonFiles[`../../lessons/${id}/lesson.ts`]!();
    catalog.lessons = [...new Set([...catalog.lessons, lesson])];
    return;
  }
  const [{ lessons }, { primers }, { primerModels }, { allSets }] = await Promise.all([
    import('../../lessons/index.ts'),
    import('../../lessons/primers.ts'),
    import('../../lessons/primer-models.ts'),
    import('../../lessons/extras/playground/sets.ts'),
  ]);
  Object.assign(catalog, { lessons, primers, primerModels, allSets });
}
