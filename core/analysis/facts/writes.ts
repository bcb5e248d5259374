/** The writes to the resources that a lock protects, and which of them did harm. */

import { type Grant, grantsOf } from './holdings.ts';
import { type Step, oncePerTrace, stepsOf } from './steps.ts';
import { textOf, numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';

export interface ResourceWrite {
  /** The resource's step. */
  step: Step;
  atMs: number;
  who: string;
  token: number | undefined;
  isAccepted: boolean;
  /** Write number 0 of a leader carries no data. It only shows the resource the new token. */
  isAnnouncement: boolean;
  /** The turn of the last grant that the writer knew of when it sent the write; -1 if there was none. */
  turn: number;
  /** Set for a late write: the later holder whose write had already been accepted. */
  lateAfter?: string;
  /** Set for a lost update: the write that it replaces, which came after this writer's last read at `readMs`. */
  overwrites?: { who: string; atMs: number; readMs: number };
}

/** A participant with several locks has `lock` for the one that guards its writes, and `lock-2` and so on for the rest. */
const guardsWrites = ({ step }: Grant) => /\/\w*lock$/.test(step.actor);

/** A writer and its lock share the start of their addresses: `ana/caller` and `ana/lock`, or `ana/etcd/caller`. */
const clientOf = (address: string) => address.slice(0, address.lastIndexOf('/') + 1);

/** @param step at which a resource gets a write. */
export function writeAt(step: Step): Omit<ResourceWrite, 'turn'> {
  const { atMs, event, effects } = step;
  return {
    step,
    atMs,
    who: participantOf(textOf(event, 'from') ?? ''),
    token: numberOf(event, 'token'),
    isAccepted: effects.some(({ message }) => textOf(message, 'type') === 'written'),
    isAnnouncement: textOf(event, 'write')?.endsWith('#0') ?? false,
  };
}

const allWrites = oncePerTrace((trace): readonly ResourceWrite[] => {
  const guarding = grantsOf(trace).filter(guardsWrites);
  const grants = new Map(guarding.map((grant) => [grant.step, grant]));
  const turnByClient = new Map<string, number>();
  const turnByMessage = new Map<string, number>();
  const turnOf = (writer: string) => turnByClient.get(clientOf(writer)) ?? -1;
  const writes: ResourceWrite[] = [];
  for (const step of stepsOf(trace)) {
    const { actor, event, effects } = step;
    const grant = grants.get(step);
    if (grant) turnByClient.set(clientOf(actor), grant.turn);
    for (const { to, message } of effects)
      if (textOf(message, 'type') === 'write')
        turnByMessage.set(`${actor} ${String(to)} ${textOf(message, 'write')}`, turnOf(actor));
    if (event.type !== 'write') continue;
    const [writer, id] = [textOf(event, 'from') ?? '', textOf(event, 'write')];
    writes.push({ ...writeAt(step), turn: turnByMessage.get(`${writer} ${actor} ${id}`) ?? turnOf(writer) });
  }
  return writes;
});

/**
 * A write is late if it is accepted after a write by a later holder of the lock. This goes by the order of the grants,
 * so it also works without fencing tokens.
 *
 * @param selected the address of a resource, or a test for the writes that are compared with each other.
 */
export function writesOf(
  trace: Trace,
  selected: string | ((write: ResourceWrite) => boolean) = 'resource',
): ResourceWrite[] {
  const isSelected = typeof selected === 'string' ? ({ step }: ResourceWrite) => step.actor === selected : selected;
  const reads =
    typeof selected === 'string' ? stepsOf(trace, selected).filter(({ event }) => event.type === 'read') : [];
  /** By participant: the last step at which it knew what is stored. */
  const seen = new Map<string, Step>();
  let newest: ResourceWrite | undefined;
  let last: ResourceWrite | undefined;
  let nextRead = 0;
  return allWrites(trace)
    .filter(isSelected)
    .map((write): ResourceWrite => {
      if (!write.isAccepted) return write;
      const { who, step, turn } = write;
      for (let read; (read = reads[nextRead]) && read.seq < step.seq; nextRead++)
        seen.set(participantOf(textOf(read.event, 'from') ?? ''), read);
      const [judged, read] = [{ ...write }, seen.get(who)];
      if (newest && turn < newest.turn) judged.lateAfter = newest.who;
      else newest = write;
      if (read && last && last.who !== who && last.step.seq > read.seq)
        judged.overwrites = { who: last.who, atMs: last.atMs, readMs: read.atMs };
      if (read) seen.set(who, step);
      last = write;
      return judged;
    });
}

export function isLate(write: ResourceWrite): write is ResourceWrite & { lateAfter: string } {
  return write.lateAfter !== undefined;
}

/** @returns whether the resource at this address checks fencing tokens. */
export function checksTokens(trace: Trace, resource = 'resource'): boolean {
  return stepsOf(trace, resource)[0]?.to === 'checking';
}
