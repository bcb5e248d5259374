/** Finds the events with which each holding of a checked lock begins and ends. */
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import { locationsIn } from '../../../incidents/locations.ts';
import type { Cluster } from '../serve.ts';
import type { TrialEvent } from './journal.ts';
import { isAtOrBelow } from './path-pattern.ts';
import type { TrialStory } from './trial-story.ts';
import type { Trial } from './trial.ts';

export interface TrialHolding {
  start: Extract<TrialEvent, { type: 'acquired' }>;
  /** It began before the test. */
  isInherited: boolean;
  /** Unknown if the lock has had so many holders since that the observer has forgotten this one. */
  znode: string | undefined;
  end?: TrialEvent;
}

/** @returns them in order. */
export function holdingsIn({ observer, journal }: Trial<Cluster>, story: TrialStory): TrialHolding[] {
  const queues = new Map(locationsIn(observer.queues()).map(({ path, queue }) => [path, queue.ephemerals]));
  // A turn's journal begins with the locks that are already held.
  const firstOwn = journal.events().findIndex(({ type }) => type !== 'acquired');
  const inherited = new Set(journal.events().slice(0, firstOwn < 0 ? undefined : firstOwn));
  const holdings: TrialHolding[] = [];
  const taken = new Set<Ephemeral>();
  let open: TrialHolding[] = [];
  for (const event of story.events) {
    for (const holding of open) if (ends(event, holding)) holding.end = event;
    open = open.filter(({ end }) => !end);
    if (event.type !== 'acquired') continue;
    const ephemeral = queues.get(event.path)?.find((each) => !taken.has(each) && isHeldAt(each, event));
    if (ephemeral) taken.add(ephemeral);
    // Two checks of one lock each record its holders.
    else if (open.some(({ start }) => start.session === event.session && start.path === event.path)) continue;
    const holding = { start: event, isInherited: inherited.has(event), znode: ephemeral?.path };
    holdings.push(holding);
    open.push(holding);
  }
  return holdings;
}

/** A znode's times are whole milliseconds. */
function isHeldAt({ session, heldFromMs = Infinity, toMs = Infinity }: Ephemeral, event: TrialEvent): boolean {
  return session === event.session && heldFromMs <= event.atMs + 1 && toMs >= event.atMs - 1;
}

function ends(event: TrialEvent, { start, znode }: TrialHolding): boolean {
  const isOwn = event.session === start.session;
  if (event.type !== 'delete') return isOwn && (event.type === 'expired' || event.type === 'closed');
  return znode === undefined ? isOwn && isAtOrBelow(event.path, start.path) : event.path === znode;
}

/** Whether its session expired or another client deleted its znode. */
export function isLost({ start, end }: TrialHolding): boolean {
  return end !== undefined && (end.type === 'expired' || end.session !== start.session);
}
