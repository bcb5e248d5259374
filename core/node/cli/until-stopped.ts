import { setImmediate } from 'node:timers/promises';
import { formatCount } from '../../text/count.ts';
import { progress } from './progress.ts';

/** How far a search is. */
interface Looking {
  part: number;
  runs: number;
  isFirstPassDone: boolean;
}

interface Watching<Known> {
  /** The best fault so far, in a few words; undefined while there is none. */
  best: (known: Known) => string | undefined;
  /** Prints an answer while the search goes on. Called at most once. */
  answer?: ((known: Known) => void) | undefined;
}

/** Long runs make the first pass slow, so after this time any fault that was found is worth printing. */
const patienceMs = 3000;

/** Goes on until all is done, or somebody has seen enough: Ctrl-C gives what is known by then, and a second one ends the process. */
export async function untilStopped<Known extends Looking, Result>(
  looking: Generator<Known, Result>,
  { best, answer }: Watching<Known>,
): Promise<Known | Result> {
  const bar = progress();
  const stopped = new AbortController();
  const stop = () => stopped.abort();
  process.once('SIGINT', stop);
  const impatientAt = performance.now() + patienceMs;
  let restsAt = performance.now();
  try {
    for (;;) {
      const { done, value } = looking.next();
      if (done || stopped.signal.aborted) return value;
      if (answer && (value.isFirstPassDone || performance.now() > impatientAt) && best(value) !== undefined) {
        bar.clear();
        answer(value);
        answer = undefined;
      }
      if (performance.now() < restsAt) continue;
      const fault = best(value);
      bar.update(`${formatCount(value.runs)} runs${fault === undefined ? '' : `: ${fault}`}`, value.part);
      await setImmediate();
      restsAt = performance.now() + 100;
    }
  } finally {
    process.off('SIGINT', stop);
    bar.clear();
  }
}
