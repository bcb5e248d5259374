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

/** The manual's sections, for the search; made by web/build/search-index.ts. */
declare module 'zootrope:manual' {
  export const pages: readonly import('./build/search-entry.ts').SearchedPage[];
}

/** Adds controls to the figures of fences; made by web/build/manual/manual-pages.ts. */
declare module 'zootrope:stepper' {}

/** The figure and the link beside each word of the glossary; made by web/build/glossary.ts. */
declare module 'zootrope:glossary' {
  export const drawn: Readonly<Record<string, import('./build/glossary.ts').Drawn>>;
}

/** By a lesson's id: the first run of its first beat; made by web/build/opening-takes.ts. */
declare module 'zootrope:opening-takes' {
  type Take = import('../lessons/kit/source/finished/take.ts').Take;
  export const openingTakes: Readonly<Record<string, () => Promise<{ take: Take | undefined }>>>;
}

/** The statecharts of all machines, by id; made from the machines by web/build/charts/charts.ts. */
declare module 'zootrope:statecharts' {
  type Chart = import('../core/pictures/statechart/chart.ts').Chart;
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

/** Lazy imports of the element's views and their inputs; made by web/build/views.ts. */
declare module 'zootrope:view-files' {
  type Lazy<Module> = () => Promise<Module>;
  type ById<Module> = Readonly<Record<string, Lazy<Module>>>;
  type CatalogFile = { catalog: import('../core/embedding/fence/catalog.ts').Catalog };

  export const views: {
    timeline: Lazy<typeof import('../core/pictures/views/timeline.ts')>;
    stage: Lazy<typeof import('../core/pictures/views/stage.ts')>;
    messages: Lazy<typeof import('../core/pictures/views/messages.ts')>;
    statechart: Lazy<typeof import('../core/pictures/views/statechart.ts')>;
    machine: Lazy<typeof import('../core/pictures/views/machine.ts')>;
  };
  export const simulators: {
    lesson: Lazy<typeof import('./embed/lesson-view.ts')>;
    text: Lazy<typeof import('./embed/text-view.ts')>;
  };
  export const charts: ById<{
    default: import('../core/pictures/statechart/chart.ts').ChartGraph &
      import('../core/pictures/views/machine.ts').MachineInput;
  }>;
  export const timelines: ById<import('./embed/prebuilt-timeline.ts').TimelineFile>;
  export const endings: import('./embed/ending-view.ts').EndingFiles;
  /** For one lesson, or for the primers. */
  export const catalogs: ById<CatalogFile>;
  /** For the playground, and to suggest a name after a typo. */
  export const wholeCatalog: Lazy<CatalogFile>;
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

/** What the design editor completes; made by web/build/design-words.ts. */
declare module 'zootrope:design-words' {
  export const words: readonly import('./editor/code/vocabulary.ts').ApiWord[];
}

/** Made by web/build/plugins/guest.ts. */
declare module 'virtual:*guest' {
  const script: string;
  export default script;
}
