/**
 * Alarms on what users download, in compressed bytes. They catch an accident, such as a library in the wrong chunk. If plain
 * code exceeds one, raise it and say why.
 */
export const downloadLimits = {
  /**
   * Every install fetches it, also in users' CI. The manual is about 1.5 MB of it: as Markdown, as pages, and as a search index.
   * The lessons' prebuilt runs and their stills are about 0.5 MB.
   */
  tarball: 10_000_000,
  /** The element and one lesson, which should cost somebody's docs no more than a screenshot. */
  firstFigure: 30_000,
  /** The same with a stepper and a fence's drawing: a machine, or a lesson with `view="timeline"`. */
  prebuiltView: 40_000,
  /** What a page loads before it responds: about a second on a slow mobile connection. */
  firstScripts: 170_000,
  /** A program that imports only `retry`, with XState and valibot. */
  retryAlone: 45_000,
};
