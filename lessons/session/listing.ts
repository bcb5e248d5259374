import type { Span } from '../../core/frame/figure/figure.ts';
import type { LaneOf } from '../../core/frame/figure/run.ts';
import { owned } from '../../core/lanes/lock.ts';
import { listingsOf } from '../../core/facts/holdings.ts';

const listed = { label: 'clients find her', short: 'found', says: 'on the list' };
const missing = { look: 'ground', label: 'clients can’t find her', short: 'not found' } as const;

/** Whether clients find somebody on the list. Being off it is harm if it lasts to the end of the run. */
export function listing(who: string, name: string): LaneOf {
  return (run) => {
    const listings = listingsOf(run.trace).filter(({ participant }) => participant === who);
    const spans = owned(run, listings, () => listed, 'off the list').map((span): Span => {
      return span.look === 'gap' ? { ...span, ...missing, tone: span.toMs === Infinity ? 'harm' : 'waits' } : span;
    });
    return { id: 'entry', name, spans };
  };
}
