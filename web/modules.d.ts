/** The lessons, each loaded on demand; made by web/build/lesson-files.ts. */
declare module 'zootrope:lessons' {
  type LessonData = import('../lessons/kit/lesson-data.ts').LessonData;
  type SetData = LessonData & { summary: string };

  export const cards: readonly import('../lessons/kit/lesson-data.ts').Card[];
  export const files: Readonly<Record<string, () => Promise<{ lesson: LessonData }>>>;
  /** The playground: the listed sets, and the retired ones that old links still open. */
  export const sets: () => Promise<{ listed: readonly SetData[]; retired: readonly SetData[] }>;
}

/** Made by web/build/lesson-files.ts. */
declare module 'zootrope:primers' {
  export const cards: readonly { id: string; title: string; question: string }[];
}

/** The search index's entries; made by web/build/search-index.ts. */
declare module 'zootrope:search' {
  export const entries: readonly import('./build/search-entry.ts').SearchEntry[];
}

/** The figure and the link beside each word of the glossary; made by web/build/glossary.ts. */
declare module 'zootrope:glossary' {
  export const drawn: Readonly<Record<string, import('./build/glossary.ts').Drawn>>;
}

/** By id, for a page that links to lessons without loading them. */
declare module 'zootrope:lesson-titles' {
  export const lessonTitles: Readonly<Record<string, string>>;
}

/** The statecharts of all machines, by id; made from the machines by web/build/charts/charts.ts. */
declare module 'zootrope:statecharts' {
  type Chart = import('../core/frame/chart/chart.ts').Chart;
  export const charts: Readonly<Record<string, () => Promise<{ default: Chart }>>>;
}

/** Lazy imports of the lessons' files for the element. They are built separately (`web/build/plugins/figures.ts`). */
declare module 'zootrope:figures' {
  const files: Readonly<
    Record<string, () => Promise<import('./embed/live.ts').LessonFile | import('./embed/primer.ts').PrimerFile>>
  >;
  export default files;
  /** The styles of looks.ts, which are shorter than the code that makes them. */
  export const looks: string;
  /** What only some figures need. */
  export const parts: {
    sentences: () => Promise<{ written: typeof import('./embed/written.ts').written }>;
    views: () => Promise<{ fenced: typeof import('./embed/fenced.ts').fenced }>;
    names: () => Promise<{ renamed: typeof import('./embed/renamed.ts').renamed }>;
    unknown: () => Promise<typeof import('../lessons/kit/element/unknown-lesson.ts')>;
  };
}

declare module 'zootrope:view-data' {
  /** By the id of a primer, and of a lesson. */
  export const beats: Record<string, import('../lessons/kit/story/live-beats.ts').LiveBeat[]>;
  export const figureTexts: Record<string, import('../lessons/kit/element/figure-text.ts').FigureText>;
  export const loadCharts: () => Promise<{ default: import('../core/frame/chart/chart.ts').StaticChart[] }>;
}

declare module 'virtual:embedded-styles' {
  const css: string;
  export default css;
}

/** Reads a blob synchronously. Only workers have it. */
declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}

/** The exercises by id, each loaded on demand; made by web/build/exercises.ts. */
declare module 'zootrope:exercises' {
  export const exercises: Readonly<Record<string, () => Promise<import('./exercise/outcome.ts').PreparedExercise>>>;
}

/** Made by web/build/plugins/guest.ts. */
declare module 'virtual:guest' {
  const script: string;
  export default script;
}
