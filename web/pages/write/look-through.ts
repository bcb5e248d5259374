/** What a search has come to. */
export interface SearchProgress {
  runs: number;
  /** What was looked at, with the smallest fault so far that breaks it. */
  text?: string;
}

/** What the page hears of it. */
export interface Sought {
  isOver: boolean;
  broken: SearchProgress | undefined;
}

/** Runs in a worker until the search is done. To stop early, terminate the worker. */
export function lookThrough(looking: Generator<SearchProgress, SearchProgress | undefined>): void {
  let restsAt = 0;
  for (;;) {
    const { value, done } = looking.next();
    if (done) return tell({ isOver: true, broken: value });
    if (performance.now() < restsAt) continue;
    tell({ isOver: false, broken: value });
    restsAt = performance.now() + 100;
  }
}

const tell = (sought: Sought) => postMessage(sought);
