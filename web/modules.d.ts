/** The lessons of the site, each to be loaded when it is wanted; made by web/build/lesson-files.ts. */
declare module 'zootrope:lessons' {
  type LessonData = import('../lessons/kit/lesson-data.ts').LessonData;
  type SetData = LessonData & { summary: string };

  export const cards: readonly import('../lessons/kit/lesson-data.ts').Card[];
  export const files: Readonly<Record<string, () => Promise<{ lesson: LessonData }>>>;
  /** The playground: what it lists, and what only older links still name. */
  export const sets: () => Promise<{ listed: readonly SetData[]; retired: readonly SetData[] }>;
}

/** All that can be searched for on the site; made by web/build/search-index.ts. */
declare module 'zootrope:search' {
  export const entries: readonly import('./build/search-index.ts').SearchEntry[];
}

/** The figure and the link beside each word of the glossary; made by web/build/glossary.ts. */
declare module 'zootrope:glossary' {
  export const drawn: Readonly<Record<string, import('./build/glossary.ts').Drawn>>;
}

/** The statecharts of all machines, by id; made from the machines by web/build/statecharts.ts. */
declare module 'zootrope:statecharts' {
  type Chart = import('../core/frame/views/statechart.ts').Chart;
  export const charts: Readonly<Record<string, () => Promise<{ default: Chart }>>>;
}

/** How the element gets at the files of the lessons, which are built by themselves (`web/build/plugins/figures.ts`). */
declare module 'zootrope:figures' {
  const files: Readonly<Record<string, () => Promise<import('./embed/live.ts').LessonFile>>>;
  export default files;
  /** Those of looks.ts: as a text they are shorter than what they are made from. */
  export const looks: string;
  /** What only some figures need. */
  export const parts: {
    sentences: () => Promise<{ written: typeof import('./embed/written.ts').written }>;
    names: () => Promise<{ renamed: typeof import('./embed/renamed.ts').renamed }>;
  };
}

/** Reads a piece of a file at once; only workers have it. */
declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}
