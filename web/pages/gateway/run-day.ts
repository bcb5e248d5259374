import type { KnobTurn } from '../../../core/scenario/decision.ts';
import type { Tally } from '../../../lessons/extras/gateway/tally.ts';

/** @returns what the day comes to with these moves. */
export type RunDay = (moves: readonly KnobTurn[]) => Promise<Tally>;

/** Runs days in a worker, one after the other. */
export function createRunDay(): RunDay {
  const worker = new Worker(new URL('./day.worker.ts', import.meta.url), { type: 'module' });
  const asked: ((tally: Tally) => void)[] = [];
  worker.addEventListener('message', ({ data }: MessageEvent<Tally>) => asked.shift()?.(data));
  return (moves) =>
    new Promise((resolve) => {
      asked.push(resolve);
      worker.postMessage(moves);
    });
}
