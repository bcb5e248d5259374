import { setImmediate } from 'node:timers/promises';
import { formatCount } from '../../text/count.ts';
import { progress } from './progress.ts';

interface SearchProgress {
  part: number;
  runs: number;
  isFirstPassDone: boolean;
}

interface SearchHooks<Known> {
  /** The best fault so far, in a few words; undefined while there is none. */
  best: (known: Known) => string | undefined;
  /** Prints an answer while the search goes on. Called at most once. */
  answer?: ((known: Known) => void) | undefined;
}

/** Long runs make the first pass slow, so after this time any fault that was found is worth printing. */
const earlyAnswerMs = 3000;

/** Runs a search to its end, with progress. Ctrl-C returns what is known so far, and a second one ends the process. */
export async function untilStopped<Known extends SearchProgress, Result>(
  search: Generator<Known, Result>,
  { best, answer }: SearchHooks<Known>,
): Promise<Known | Result> {
  const bar = progress();
  const stopped = new AbortController();
  const stop = () => stopped.abort();
  process.once('SIGINT', stop);
  const answersAt = performance.now() + earlyAnswerMs;
  let yieldsAt = performance.now();
  try {
    for (;;) {
      const { done, value } = search.next();
      if (done || stopped.signal.aborted) return value;
      if (answer && (value.isFirstPassDone || performance.now() > answersAt) && best(value) !== undefined) {
        bar.clear();
        answer(value);
        answer = undefined;
      }
      if (performance.now() < yieldsAt) continue;
      const fault = best(value);
      bar.update(`${formatCount(value.runs)} runs${fault === undefined ? '' : `: ${fault}`}`, value.part);
      await setImmediate();
      yieldsAt = performance.now() + 100;
    }
  } finally {
    process.off('SIGINT', stop);
    bar.clear();
  }
}
