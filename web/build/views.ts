import { readFileSync } from 'node:fs';
import { lessonRun } from '../../core/embedding/fence/lesson-run.ts';
import { runViews } from '../../core/pictures/views/view.ts';
import { drawEnding } from '../../core/node/views/ending.ts';
import { catalog, readFigureText, storyBeats } from '../../core/node/views/package-data.ts';
import { decodeText } from '../../core/text/decode.ts';
import { lessons } from '../../lessons/index.ts';
import { choose } from '../../lessons/kit/choose.ts';
import { type FigureText, stillOf } from '../../lessons/kit/element/figure-text.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { whatHappened } from '../../lessons/kit/outcome/outcome.ts';
import { primers } from '../../lessons/primers.ts';
import type { Trace } from '../../core/trace/record.ts';
import type { PrebuiltTimeline } from '../embed/prebuilt-timeline.ts';
import { allMachines } from './charts/charts.ts';
import { cached } from './generator/cache.ts';
import { runOf, simulatorFor } from './runs.ts';
import { dataModule, lazyImports, type Target, type Targets, targetsFor } from './target.ts';

const viewNames = [...runViews, 'machine'];
const simulators = ['lesson', 'text'];

const moduleOf = (make: () => string): Target => ({ kind: 'module', make });
const storyOf = (root: string, { id }: { id: string }): string => `${root}/lessons/${id}/story.md`;

/** The modules from which web/embed/choose-view.ts picks a view and its input. @param root the repository. */
export function viewTargets(root: string): Targets {
  return {
    'zootrope:view-files': moduleOf(indexCode),
    ...targetsFor(viewNames, (name) => ({
      [`embed/view-${name}.js`]: moduleOf(() => `export * from '../../core/pictures/views/${name}.ts';`),
    })),
    ...targetsFor(simulators, (name) => ({
      [`embed/${name}-view.js`]: moduleOf(() => `export * from './${name}-view.ts';`),
    })),
    ...targetsFor(lessons, (lesson) => lessonModules(root, lesson)),
    'embed/primers-catalog.js': moduleOf(() => primersCatalog(root)),
    'embed/catalog.js': moduleOf(() => wholeCatalog(root)),
  };
}

function indexCode(): string {
  const ids = lessons.map(({ id }) => id);
  const catalogOf = (id: string): string => `./${ids.includes(id) ? id : 'primers'}-catalog.js`;
  return `export const views = ${lazyImports(viewNames, (name) => `./view-${name}.js`)};
export const simulators = ${lazyImports(simulators, (name) => `./${name}-view.js`)};
export const charts = ${lazyImports([...allMachines().keys()], (id) => `./chart-${id}.js`)};
export const timelines = ${lazyImports(ids, (id) => `./${id}-timeline.js`)};
export const endings = ${lazyImports(ids, (id) => `./${id}-ending.js`)};
export const catalogs = ${lazyImports([...ids, ...primers.map(({ id }) => id)], catalogOf)};
export const wholeCatalog = () => import('./catalog.js');`;
}

function lessonModules(root: string, lesson: Lesson): Targets {
  const { id, variants } = lesson;
  const text = (): FigureText => readFigureText(lesson, storyOf(root, lesson));
  const usual = (): string => choose(lesson, {}).variant.id;
  // The other variants' figures are already in `LESSON-variants.js`, so `LESSON-timelines.js` leaves them out.
  const first = (): string => `${dataModule(timelineOf(lesson, usual(), text()))}
export async function variants() {
  const [timelines, runs] = await Promise.all([import('./${id}-timelines.js'), import('./${id}-variants.js')]);
  return { default: timelines.default.map((each) => ({ ...each, figure: runs.default[each.variant].figure })) };
}`;
  const others = (): string =>
    dataModule(
      variants
        .filter((variant) => variant.id !== usual())
        .map((variant) => ({ ...timelineOf(lesson, variant.id, text()), figure: undefined })),
    );
  const own = (): string => `import lesson from '../../lessons/${id}/lesson.ts';
${dataModule(text())}
export const catalog = { lessons: [lesson], primers: [], primerModels: [], allSets: [], figureText: () => data };`;
  return {
    [`embed/${id}-timeline.js`]: { kind: 'module', group: id, make: first },
    [`embed/${id}-timelines.js`]: { kind: 'module', group: id, make: others },
    [`embed/${id}-ending.js`]: { kind: 'module', group: id, make: () => endingCode(root, lesson) },
    [`embed/${id}-catalog.js`]: moduleOf(own),
  };
}

function endingCode(root: string, lesson: Lesson): string {
  const story = decodeText(readFileSync(storyOf(root, lesson)));
  return dataModule(
    cached(['ending', lesson.id, story], lesson.id, () => drawEnding(lesson, story, simulatorFor(lesson))),
  );
}

function primersCatalog(root: string): string {
  const beats = primers.map((primer) => [primer.id, storyBeats(primer, storyOf(root, primer))]);
  return `import { primerModels } from '../../lessons/primer-models.ts';
import { primers } from '../../lessons/primers.ts';
${dataModule(Object.fromEntries(beats))}
export const catalog = { lessons: [], primers, primerModels, allSets: [], storyBeats: ({ id }) => data[id] };`;
}

function wholeCatalog(root: string): string {
  const texts = lessons.map((lesson) => [lesson.id, readFigureText(lesson, storyOf(root, lesson))]);
  return `import { allSets } from '../../lessons/extras/playground/sets.ts';
import { lessons } from '../../lessons/index.ts';
import { catalog as primers } from './primers-catalog.js';
${dataModule(Object.fromEntries(texts))}
export const catalog = { ...primers, lessons, allSets, figureText: ({ id }) => data[id] };`;
}

function timelineOf(lesson: Lesson, variant: string, text: FigureText): PrebuiltTimeline {
  return cached(['timeline', lesson.id, variant, text], lesson.id, () => {
    const { seed, earlier } = lesson;
    const choices = choose(lesson, { variant });
    const trace = runOf(lesson, choices.variant);
    const { title, figure, stage } = lessonRun(catalog, lesson, choices, trace);
    return {
      variant,
      seed,
      ...(earlier && { earlier: Object.keys(earlier.knobs) }),
      knobs: choices.knobs,
      title,
      says: whatHappened(lesson, trace).says,
      figure,
      stage: { steps: stage().steps.map(({ atMs, seq, text }) => ({ atMs, seq, text })) },
      beats: reachedBeats(lesson, text, trace),
    };
  });
}

function reachedBeats(lesson: Lesson, text: FigureText, trace: Trace): PrebuiltTimeline['beats'] {
  const beats = text.stops.flatMap(({ beat, was }) => [beat, ...was]);
  return beats.flatMap((beat): PrebuiltTimeline['beats'] => {
    try {
      return [[String(beat), stillOf(lesson, text, trace, beat)]];
    } catch (error) {
      if (error instanceof RangeError) return [];
      throw error;
    }
  });
}
