/** The values beside a lock holder's code, and the harm that its flaws do. */

import { faultIntervals } from '../../../core/analysis/facts/faults.ts';
import { holdingsOf, leasesOf } from '../../../core/analysis/facts/holdings.ts';
import { placesOf } from '../../../core/analysis/facts/lock-queue.ts';
import { beliefsOf, noticeableMs } from '../../../core/analysis/facts/beliefs.ts';
import { excessesOf } from '../../../core/analysis/facts/gate/account.ts';
import { heartbeatWhileHung } from '../../../core/analysis/facts/sessions.ts';
import { oncePerTrace, type Step, stepsOf, stepsWith } from '../../../core/analysis/facts/steps.ts';
import { checksTokens, isLate, type ResourceWrite, writeAt, writesOf } from '../../../core/analysis/facts/writes.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import { machineOf, participantOf } from '../../../core/trace/participant-of.ts';
import { tokenNumbersOf } from '../../../core/pictures/stage/read/boxes/stores.ts';
import { picked } from '../../../core/pictures/stage/read/open-tracks.ts';
import { addressOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  type Blame,
  blameAt,
  type LineValues,
  ownSteps,
  type Program,
  stale,
  type ValueChange,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';

function whoRuns({ own }: Program): string {
  return participantOf(Object.keys(own)[0]!);
}

/** `is`, `/lock/bo-lock-0000000001` → `is #1`. It follows a card's name. */
function withNumber(verb: string, path: string | undefined): string | undefined {
  return path && `${verb} #${Number(path.slice(-10))}`;
}

export function ownZnodes(program: Program): LineValues {
  return valuesIn(program, 'homemadeLock', ({ event, to }) => {
    if (to === 'idle' || to === 'failed') return null;
    return event['id'] === 'enter' ? withNumber('is', textOf(event['body'], 'path')) : undefined;
  });
}

export function watchedZnodes(program: Program): LineValues {
  return valuesIn(program, 'homemadeLock', ({ effects, to }) => {
    if (to === 'idle' || to === 'failed' || to === 'held') return null;
    return withNumber('watches', textOf(effects.find(({ id }) => id === 'watch')?.['request'], 'path'));
  });
}

/** A token is stale once another client has been granted the lock after it, while this one still means to use it. */
export function tokens({ actors }: Program, lock: string): LineValues {
  const isShared = (numberOf(actors[lock]?.input, 'permits') ?? 1) > 1;
  const rivals = isShared ? [lock] : Object.keys(actors).filter((address) => machineOf(address) === machineOf(lock));
  return (feed, cast) => {
    const numbered = tokenNumbersOf(feed, cast);
    let [inUse, newest] = [Infinity, -Infinity];
    return picked(feed.steps(...rivals), (from): ValueChange | undefined => {
      if (from.actor === lock && from.event.type === 'release') inUse = Infinity;
      const token = from.effects.find(({ type }) => type === 'held')?.['token'];
      if (typeof token !== 'number') return undefined;
      newest = Math.max(newest, token);
      if (from.actor !== lock) return token > inUse ? { from, value: stale } : undefined;
      inUse = token;
      return { from, value: { text: `token ${numbered(token)}`, tone: 'calls', ...(token < newest && stale) } };
    });
  };
}

/**
 * What a step list has read. It is stale once another client writes first. In a finished run where one's write replaces the other's,
 * both values are marked as soon as both have read.
 * @param index of the step that reads.
 */
export function readValues(program: Program, resource: string, index: number): LineValues {
  const who = whoRuns(program);
  return (feed) => {
    const clashes = clashingReads(program, resource);
    let isInUse = false;
    return picked(feed.records('step'), (from): ValueChange | undefined => {
      const { type, read, value } = from.event;
      if (
        type === 'found' &&
        read === `${who}#${index + 1}` &&
        (typeof value === 'string' || typeof value === 'number')
      ) {
        isInUse = true;
        return { from, value: { text: String(value), tone: 'calls', ...(clashes.has(from.seq) && stale) } };
      }
      const write = from.actor === resource && type === 'write' ? writeAt(from) : undefined;
      if (write?.who === who) isInUse = false;
      return isInUse && (write?.isAccepted ?? clashes.has(from.seq)) ? { from, value: stale } : undefined;
    });
  };
}

/** @returns for each lost update that this program has a part in, the `seq` of the later of the two reads. */
function clashingReads(program: Program, resource: string): Set<number> {
  const readBefore = ({ who, atMs }: Pick<ResourceWrite, 'who' | 'atMs'>) =>
    stepsOf(program.trace, `${who}/errand`).findLast((step) => step.event.type === 'found' && step.atMs <= atMs)?.seq ??
    Infinity;
  const pairs = writesOf(program.trace, resource).flatMap((write) =>
    write.overwrites ? [[write, write.overwrites]] : [],
  );
  const own = pairs.filter((pair) => pair.some(({ who }) => who === whoRuns(program)));
  return new Set(own.map((pair) => Math.max(...pair.map(readBefore))));
}

const contention = oncePerTrace((trace) => ({
  overlaps: excessesOf(beliefsOf(trace, 'lock')),
  holdings: holdingsOf(trace, Infinity, { permits: 1 }),
}));

/** A notification lets it in while another client is first in line, and two believe that they hold the lock. */
export function trespass(program: Program): Blame | undefined {
  const { overlaps, holdings } = contention(program.trace);
  const who = whoRuns(program);
  const wrongEntries = ownSteps(program, 'homemadeLock').filter(({ event, from, to, atMs }) => {
    if (event.type !== 'notified' || to !== 'held' || from === to) return false;
    return holdings.some(({ participant, fromMs, toMs }) => participant !== who && fromMs <= atMs && atMs < toMs);
  });
  for (const entry of wrongEntries) {
    const overlap = overlaps.find(
      ({ beliefs, fromMs, toMs }) =>
        beliefs.some(({ seq }) => seq === entry.seq) || (fromMs <= entry.atMs && entry.atMs < toMs),
    );
    if (overlap)
      return blameAt(program.trace.records[Math.max(entry.seq, overlap.beliefs.at(-1)!.seq)], flawNotes.looksOnce);
  }
  return undefined;
}

/** Heartbeats keep the lock for work that has hung for longer than the session timeout. */
export function endlessWork(program: Program): Blame | undefined {
  return blameAt(heartbeatWhileHung(program.trace, whoRuns(program)), 'assumes it returns');
}

/** A resource that checks nothing takes this client's write after a later holder's. */
export function unfencedWrite(
  program: Program,
  resources: readonly string[],
  assumption = flawNotes.unfenced,
): Blame | undefined {
  const who = whoRuns(program);
  const [write] = resources
    .filter((resource) => !checksTokens(program.trace, resource))
    .flatMap((resource) => writesOf(program.trace, resource))
    .filter((candidate) => candidate.who === who && isLate(candidate))
    .sort((a, b) => a.step.seq - b.step.seq);
  return blameAt(write?.step, assumption);
}

/** A holder that was never frozen sends a write after the grantor has ended its lease, and the write is late. */
export function countsFromAnswer(program: Program, resource: string): Blame | undefined {
  const { trace, own } = program;
  const late = unfencedWrite(program, [resource]);
  const who = whoRuns(program);
  if (!late || faultIntervals(trace, 'pause', who).length > 0) return undefined;
  const sent = stepsOf(trace, addressOf(own, 'lockHolder')).findLast(
    ({ seq, to, from }) => seq < late.from.seq && to === 'calling.writing' && from !== to,
  );
  const holder = leasesOf(trace).find(({ fromMs, toMs }) => sent && fromMs <= sent.atMs && sent.atMs < toMs);
  return holder?.participant === who ? undefined : blameAt(late.from, 'counts from the answer');
}

/** @returns the step at which a client that gives up learns that its request to delete its znode may be lost. */
function lostCleanup({ trace, actors }: Program, lock: string): Step | undefined {
  if (!['lock', 'kazooLock'].includes(actors[lock]?.machine.id ?? '')) return undefined;
  return stepsOf(trace, lock).find(
    ({ from, event }) => from?.startsWith('cleaning') && event['error'] === 'ConnectionLoss',
  );
}

/** The znode of a client that gave up outlasts its one request to delete it. */
export function abandonedZnode(program: Program, lock: string): Blame | undefined {
  const lost = lostCleanup(program, lock);
  if (!lost) return undefined;
  const place = placesOf(program.trace).findLast(
    ({ who, created }) => who === whoRuns(program) && created && created.seq < lost.seq,
  );
  const stays = place && (place.deleted?.atMs ?? Infinity) - lost.atMs >= noticeableMs;
  return stays ? blameAt(lost, flawNotes.lostDelete) : undefined;
}

/** This replica does an item of a job that has been done before. */
export function repeatedItem(program: Program): Blame | undefined {
  const done = stepsWith(program.trace, 'did');
  const itemOf = ({ effects }: Step) => effects.find(({ type }) => type === 'did')?.['item'];
  const isRepeat = (step: Step) => done.find((first) => itemOf(first) === itemOf(step)) !== step;
  const own = done.filter(({ actor }) => participantOf(actor) === whoRuns(program));
  return blameAt(own.find(isRepeat), 'assumes I’m first');
}
