/** What a process believes about a lock, a lease, an election or a registry, and whether that is true. */

import { stepsOf } from '../../facts/steps.ts';
import type { Status } from '../../frame/stage/stage.ts';
import { hasHappened, type Track, valueAt } from '../../frame/stage/track.ts';
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Run } from '../run.ts';
import { withHarms } from './harmed.ts';
import { isUnder, type Turns } from './line.ts';
import type { Member } from './members.ts';
import { grantHoldersOf } from './stores.ts';
import { stateOf, machineStatusOf, believing, longestShort } from './states.ts';
import { laneOf, spansOf } from './timeline.ts';
import { derived, trackOf } from './tracks.ts';
import { znodeLivesOf } from './tree.ts';

/** By machine, what it believes while it holds. The first that a process has speaks for it. */
export const beliefWords: Readonly<Record<string, string>> = {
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
export function beliefOf(run: Run, believers: readonly Member[], turns: Turns): Track<Status> {
  const each = believers.map((member) => judgedBelief(run, member, turns));
  if (each.length === 1) return each[0]!;
  return derived(each, (now): Status | undefined => {
    const all = each.flatMap((track) => valueAt(track, now) ?? []);
    const held = all.filter(({ tone, isFalse }) => isFalse ?? tone === 'holds');
    if (held.length === 0) return all.find(({ tone }) => tone !== 'done') ?? all[0];
    const worst = held.find(({ tone }) => tone === 'harm') ?? held.find(({ isFalse }) => isFalse) ?? held[0]!;
    const short = `${held.length} of ${each.length} locks`;
    return { ...worst, ...believing(short) };
  });
}

function judgedBelief(run: Run, member: Member, turns: Turns): Track<Status> {
  const who = participantOf(member.address);
  const states = machineStatusOf(run, member);
  const truth = truthOf(run, member, turns);
  // A client that closes its session knows that the lock goes with it.
  const isClosing = trackOf(stepsOf(run.trace, `${who}/session`), ({ event, from }) => {
    if (from === null) return false;
    return event.type === 'close' ? true : undefined;
  });
  const programSteps = ['caller', 'errand'].flatMap((program) => stepsOf(run.trace, `${who}/${program}`));
  const hangs = trackOf(programSteps, ({ event, from }) => {
    if (from === null) return false;
    return event.type === 'hang' ? true : undefined;
  });
  const belief = beliefWords[member.machine]!;
  const words = believing(belief, belief.length > longestShort ? 'I hold it' : belief);
  const beliefs = derived([states, truth, isClosing, hangs], (now): Status | undefined => {
    const [state, fact] = [valueAt(states, now), valueAt(truth, now)];
    if (state?.tone !== 'holds') return state;
    if (valueAt(isClosing, now)) return { text: 'closes its session', tone: 'done' };
    if (fact === 'lost' || fact === 'waits') return { ...words, tone: 'waits', isFalse: true };
    return valueAt(hangs, now) ? hanging : { ...words, tone: 'holds' };
  });
  return withHarms(run, who, beliefs);
}

const hanging: Status = { text: 'hangs, with the lock', short: 'hangs', tone: 'waits' };

/** `waits`: it has a place in the line, but it isn't its turn. Without a value, the trace doesn't tell. */
type Truth = Track<'holds' | 'waits' | 'lost'>;

function truthOf(run: Run, member: Member, turns: Turns): Truth {
  const who = participantOf(member.address);
  const path = textOf(member.input, 'path');
  const own = znodeLivesOf(run.trace).filter(
    (life) => life.owner === who && (path === undefined || isUnder(life.path, path)),
  );
  if (own.length > 0) {
    const edges = own.map(({ from, to }) => trackOf(to ? [from, to] : [from], ({ seq }) => seq));
    return derived([...edges, ...own.map((life) => turns.get(life) ?? [])], (now) => {
      const existing = own.filter(({ from, to }) => hasHappened(from, now) && !hasHappened(to, now));
      if (existing.length === 0) return 'lost';
      return existing.some((life) => valueAt(turns.get(life) ?? [], now) !== 'waits') ? 'holds' : 'waits';
    });
  }
  const grant = member.steps.find((step) => stateOf(run, step).tone === 'holds');
  const holders = grantHoldersOf(stepsOf(run.trace, textOf(grant?.event, 'from') ?? ''));
  if (holders.length > 0) return derived([holders], (now) => (valueAt(holders, now) === who ? 'holds' : 'lost'));
  // Who holds what a quorum grants is known to the timeline.
  const spans = spansOf(run, laneOf(run, who), member.steps);
  return derived([spans], (now) => (valueAt(spans, now)?.wrong ? 'lost' : 'holds'));
}
