/** The herd effect: how many waiters one znode's deletion wakes. */

import { stepsOf } from '../facts/steps.ts';
import type { Trace } from '../../trace/record.ts';
import { type Check, didNotHappen, holdsSoFar } from './verdict.ts';

/** The locks that were notified of one znode's deletion, and all that were waiting at the first notification. */
interface Waking {
  woken: Map<string, number>;
  waited: ReadonlySet<string>;
}

function wakingsIn(trace: Trace): Waking[] {
  const waiting = new Set<string>();
  const wakings = new Map<unknown, Waking>();
  for (const { actor, seq, event, to } of stepsOf(trace, 'lock')) {
    if (event.type === 'notified') {
      const path = event['path'];
      const waking = wakings.get(path) ?? { woken: new Map<string, number>(), waited: new Set(waiting) };
      wakings.set(path, waking);
      waking.woken.set(actor, seq);
    }
    if (to.endsWith('.waiting')) waiting.add(actor);
    else waiting.delete(actor);
  }
  return [...wakings.values()];
}

function mostWoken(wakings: readonly Waking[]): number[] {
  const herds = wakings.map(({ woken }) => [...woken.values()]);
  return herds.reduce((most, herd) => (herd.length > most.length ? herd : most), []);
}

/** Deleting a znode wakes at most this many locks. Measures the most that any znode woke. */
export function wokenAtOnce(most: number): Check {
  return (trace) => {
    const herd = mostWoken(wakingsIn(trace));
    const found = { measured: herd.length, expected: most };
    if (herd.length > most)
      return { verdict: 'broken', why: `one znode wakes ${herd.length} locks`, records: herd.slice(0, 10), ...found };
    return holdsSoFar(trace, found);
  };
}

/** Deleting one znode wakes all of several waiters. Measures the most that any znode woke. */
export const everyoneWakes: Check = (trace) => {
  const wakings = wakingsIn(trace);
  const herd = mostWoken(wakings.filter(({ woken, waited }) => [...waited].every((waiter) => woken.has(waiter))));
  if (herd.length < 2)
    return didNotHappen(trace, 'no znode wakes all who wait', { measured: mostWoken(wakings).length });
  return { verdict: 'holds', records: herd.slice(0, 10), measured: herd.length };
};
