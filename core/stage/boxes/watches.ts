import { sessionMessagesOf, sessionsOf } from '../../facts/sessions.ts';
import { effectsIn, stepsOf } from '../../facts/steps.ts';
import type { StageWatch, ZooKeeperBox } from '../../frame/stage/stage.ts';
import { type Instant, instantOf } from '../../frame/stage/track.ts';
import { fieldOf, textOf } from '../../trace/fields.ts';
import type { Trace } from '../../trace/record.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { usesSemaphore } from './line.ts';
import { countAlive } from './tracks.ts';
import { sessionEndsOf } from './tree.ts';

interface WatchEvent extends Instant {
  participant: string | undefined;
  /** In a client's trace, the participant. */
  session: string;
  /** `lost`: the session ends, with all of its watches. */
  change: 'set' | 'fired' | 'lost';
  path?: string;
}

/**
 * @returns the watches of the cards. Those of a crowd would be too many to draw, and are counted, except in a semaphore's
 * queue, where each waiter has several.
 */
export function watchesIn(run: Run, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'watches' | 'crowdWatches'> {
  const cards = new Set(roles.filter(({ kind }) => kind === 'card').map(({ id }) => id));
  const counted = roles.filter(({ kind, members }) => kind === 'crowd' && !usesSemaphore(run, members[0]!));
  const crowd = new Set(counted.flatMap(({ members }) => members));
  const all = watchesOf(run.trace);
  const ofCrowd = all.filter(({ owner }) => crowd.has(owner));
  return {
    watches: all.filter(({ owner }) => cards.has(owner)),
    ...(ofCrowd.length > 0 && { crowdWatches: countAlive(ofCrowd) }),
  };
}

function watchesOf(trace: Trace): StageWatch[] {
  const persistent = persistentWatchesOf(trace);
  const watches: StageWatch[] = [];
  const open = new Map<string, StageWatch[]>();
  const events = trace.header.vantage === 'client' ? provenEvents(trace) : recordedEvents(trace);
  for (const { participant: owner = '', session, change, path = '', ...at } of events) {
    const own = open.get(session)?.filter(({ to }) => !to) ?? [];
    open.set(session, own);
    const watch = own.find((candidate) => candidate.path === path);
    // After a reconnect, a client sets the watches that it has again.
    if (change === 'set' && !watch) {
      own.push({ owner, path, from: instantOf(at) });
      watches.push(own.at(-1)!);
    }
    if (change === 'lost') for (const lost of own) Object.assign(lost, { to: instantOf(at), end: change });
    if (change === 'fired' && watch && !persistent.has(`${owner} ${path}`))
      Object.assign(watch, { to: instantOf(at), end: change });
  }
  return watches;
}

/** These stay when they fire. */
function persistentWatchesOf(trace: Trace): Set<string> {
  const requests = effectsIn(stepsOf(trace), 'submit').filter(
    ({ effect }) => textOf(effect['request'], 'op') === 'addWatch',
  );
  return new Set(requests.map(({ who, effect }) => `${who} ${textOf(effect['request'], 'path')}`));
}

function recordedEvents(trace: Trace): WatchEvent[] {
  const { owners } = sessionsOf(trace);
  return trace.records.flatMap((record): WatchEvent[] => {
    if (record.kind !== 'watch' && record.kind !== 'session') return [];
    const { atMs, seq, session } = record;
    const base = { atMs, seq, session, participant: owners.get(session) };
    if (record.kind === 'watch') return [{ ...base, change: record.change, path: record.path }];
    return record.change === 'closed' || record.change === 'expired' ? [{ ...base, change: 'lost' }] : [];
  });
}

function provenEvents(trace: Trace): WatchEvent[] {
  const changes = sessionMessagesOf(trace).flatMap(({ message, request, ...at }): WatchEvent[] => {
    const base = { ...at, session: at.participant };
    if (textOf(message, 'type') === 'notification')
      return [{ ...base, change: 'fired', path: textOf(message, 'path') }];
    const isSet = fieldOf(request, 'watch') === true || textOf(request, 'op') === 'addWatch';
    return isSet ? [{ ...base, change: 'set', path: textOf(request, 'path') }] : [];
  });
  const ends = sessionEndsOf(trace).map((end): WatchEvent => ({ ...end, session: end.participant, change: 'lost' }));
  return [...changes, ...ends].sort((a, b) => a.seq - b.seq);
}
