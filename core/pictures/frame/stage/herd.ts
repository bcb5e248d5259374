/** The workers of a task pool: who waits for what, and who has just been woken. */

import { indexAt, type Instant, type Track, valueAt } from './track.ts';

/** One that is `watching` waits for the task list to change, and one that is `queued` for the worker ahead of it. */
export type HerdPhase = 'busy' | 'asking' | 'asleep' | 'watching' | 'queued';

export interface HerdWorker {
  /** Its index among the crowd's members. */
  member: number;
  phase: Track<HerdPhase>;
  /** An entry for each wake-up, with the phase that it ends. */
  wakeUps: Track<'watching' | 'queued'>;
  /** The member that it last stood behind. Empty unless idle workers line up. */
  ahead: Track<number>;
}

export interface StageHerd {
  linesUp: boolean;
  workers: HerdWorker[];
}

/** How long a wake-up stays in the picture. The largest herd takes about this long to settle. */
const wokenForMs = 3000;

/** @returns what the worker was waiting in, if it has just been woken. */
export function recentWakeUp({ wakeUps }: HerdWorker, now: Instant): HerdPhase | undefined {
  const [atMs = -Infinity, , phase] = wakeUps[indexAt(wakeUps, now)] ?? [];
  return now.atMs - atMs < wokenForMs ? phase : undefined;
}

export type HerdLook = HerdPhase | 'woken';

/** A worker that was woken for a task counts as woken, whether it got the task or not. */
export function herdLookOf(worker: HerdWorker, now: Instant): HerdLook | undefined {
  return recentWakeUp(worker, now) ? 'woken' : valueAt(worker.phase, now);
}

const words: Record<HerdLook, string> = {
  busy: 'busy',
  asleep: 'asleep',
  watching: 'watching',
  queued: 'in line',
  asking: 'asking',
  woken: 'woken',
};

/** @returns how many workers have each look, without the looks that none has. */
export function herdTally({ workers }: StageHerd, now: Instant): { look: HerdLook; text: string }[] {
  const looks = workers.map((worker) => herdLookOf(worker, now));
  return (Object.keys(words) as HerdLook[]).flatMap((look) => {
    const count = looks.filter((own) => own === look).length;
    // The one that gets the new task counts as woken.
    const word = look === 'busy' && looks.includes('woken') ? 'already busy' : words[look];
    return count > 0 ? [{ look, text: `${count} ${word}` }] : [];
  });
}
