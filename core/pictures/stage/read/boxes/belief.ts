/** What a process believes about a lock, a lease, an election or a registry, and whether that is true. */

import type { Status } from '../../stage.ts';
import type { Track } from '../../track.ts';
import type { ByMachine } from '../../../../machines/catalogue.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { type Cast, type Member, spansOf } from '../cast.ts';
import { derived, latest, trackOf } from '../open-tracks.ts';
import { withHarms } from './harmed.ts';
import { isUnder, turnsOf } from './line.ts';
import { believing, longestShort, machineStatusOf, stateOf } from './states.ts';
import { holderAfter } from './stores.ts';
import type { ZnodeLife } from './ensemble/tree.ts';

/** What each machine believes while it is the holder. If a process runs several of them, its card shows the first in this table. */
export const beliefWords: ByMachine<string> = {
  election: 'I lead',
  log: 'I lead',
  registrar: 'I’m listed',
  semaphore: 'I hold a permit',
  lock: 'I hold the lock',
  kazooLock: 'I hold the lock',
  homemadeLock: 'I hold the lock',
  singleZnodeLock: 'I hold the lock',
  lockClient: 'I hold the lock',
  lease: 'I hold the lease',
  leaseAsWritten: 'I hold the lease',
  leaseZnode: 'I hold the lease',
};

/** @param believers one process's machines of one kind. */
export function beliefOf(feed: Feed, cast: Cast, believers: readonly Member[]): Track<Status> {
  const each = believers.map((member) => judgedBelief(feed, cast, member));
  if (each.length === 1) return each[0]!;
  return derived(feed, each, (): Status | undefined => {
    const all = each.flatMap((track) => latest(track) ?? []);
    const held = all.filter(({ tone, isFalse }) => isFalse ?? tone === 'holds');
    if (held.length === 0) return all.find(({ tone }) => tone !== 'done') ?? all[0];
    const worst = held.find(({ tone }) => tone === 'harm') ?? held.find(({ isFalse }) => isFalse) ?? held[0]!;
    const short = `${held.length} of ${each.length} locks`;
    return { ...worst, ...believing(short) };
  });
}

function judgedBelief(feed: Feed, cast: Cast, member: Member): Track<Status> {
  const who = participantOf(member.address);
  const states = machineStatusOf(feed, cast, member);
  const truth = truthOf(feed, cast, member);
  // A client that closes its session knows that the lock goes with it.
  const isClosing = trackOf(feed, feed.steps(`${who}/session`), ({ event, from }) => {
    if (from === null) return false;
    return event.type === 'close' ? true : undefined;
  });
  const programSteps = feed.steps(`${who}/caller`, `${who}/errand`);
  const hangs = trackOf(feed, programSteps, ({ event, from }) => {
    if (from === null) return false;
    return event.type === 'hang' ? true : undefined;
  });
  const belief = beliefWords[member.machine]!;
  const isIdle = trackOf(feed, member.steps, ({ to }) => belief === beliefWords.lock && to === 'idle');
  const said = (numberOf(member.input, 'permits') ?? 1) > 1 ? beliefWords.semaphore! : belief;
  const words = believing(said, said.length > longestShort ? 'I hold it' : said);
  const beliefs = derived(feed, [states, isIdle, truth, isClosing, hangs], (): Status | undefined => {
    const [state, fact] = [latest(states), latest(truth)];
    if (latest(isIdle)) return { text: latest(isClosing) ? 'is done' : 'is idle', tone: 'done' };
    if (state?.tone !== 'holds') return state;
    if (latest(isClosing)) return { text: 'closes its session', tone: 'done' };
    if (fact === 'lost' || fact === 'waits') return { ...words, tone: 'waits', isFalse: true };
    return latest(hangs) ? hanging : { ...words, tone: 'holds' };
  });
  return withHarms(feed, cast, who, beliefs);
}

const hanging: Status = { text: 'hangs, with the lock', short: 'hangs', tone: 'waits' };

/** `waits`: it has a place in the line, but it isn't its turn. Without a value, the trace doesn't tell. */
type Truth = Track<'holds' | 'waits' | 'lost'>;

function truthOf(feed: Feed, cast: Cast, member: Member): Truth {
  const [byZnodes, byGrantor] = [znodeTruth(feed, cast, member), grantorTruth(feed, cast, member)];
  // Limitation: who holds what a quorum grants is known only to the timeline, so an open run takes such a belief as true.
  const spans = spansOf(cast, participantOf(member.address), member);
  return derived(
    feed,
    [byZnodes, byGrantor, spans],
    () => latest(byZnodes) ?? latest(byGrantor) ?? (latest(spans)?.wrong ? 'lost' : 'holds'),
  );
}

function znodeTruth(feed: Feed, cast: Cast, { address, input }: Member): Truth {
  const [who, path = ''] = [participantOf(address), textOf(input, 'path')];
  const existing = new Set<ZnodeLife>();
  return trackOf(feed, turnsOf(feed, cast), ({ life }) => {
    if (life.owner !== who || !isUnder(life.path, path)) return undefined;
    existing[life.to ? 'delete' : 'add'](life);
    if (existing.size === 0) return 'lost';
    return [...existing].some(({ turn }) => turn !== 'waits') ? 'holds' : 'waits';
  });
}

/** Whether a client really holds its lock or lease according to the grantor, which is taken to be the sender of the client's first grant. */
function grantorTruth(feed: Feed, cast: Cast, { address }: Member): Truth {
  const holders = new Map<string | undefined, string | null>();
  let grantor: string | undefined;
  return trackOf(feed, feed.records('step'), (step) => {
    const holder = holderAfter(step);
    if (holder !== undefined) holders.set(step.actor, holder);
    if (grantor === undefined && step.actor === address && stateOf(cast, step).tone === 'holds')
      grantor = textOf(step.event, 'from') ?? '';
    if (!holders.has(grantor)) return undefined;
    return holders.get(grantor) === participantOf(address) ? 'holds' : 'lost';
  });
}
