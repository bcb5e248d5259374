/** The words that the pictures of a recording share. */
import { type GateWords, gateWords } from '../../analysis/check/gate-story.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { GapPeriod } from '../../analysis/facts/recording/gaps.ts';
import type { LockBelief, RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { machineOf } from '../../trace/participant-of.ts';
import type { Status } from '../stage/status.ts';

/** A process's name has no slash, so these can't be mistaken for one. */
export const partyIds = { zookeeper: '/zookeeper', service: '/service', others: '/others' };

/** Finds the box that stands for a process or a party. */
export type BoxLookup = (who: string) => string;

export function lockWordsOf({ account }: RecordingFacts): GateWords {
  return gateWords(account.gate.kind);
}

export function beliefStatus(belief: LockBelief, { it, holds, releases }: GateWords): Status {
  const statuses: Record<LockBelief, Status> = {
    asking: { text: `asks for ${it}`, short: 'asks', tone: 'calls' },
    waiting: { text: `waits for ${it}`, short: 'waits', tone: 'waits' },
    holding: { text: holds, short: holds.split(' ')[0]!, tone: 'holds' },
    doubting: { text: `may have lost ${it}`, short: 'in doubt', tone: 'doubtful' },
    releasing: { text: releases, short: 'lets go', tone: 'calls' },
    leaving: { text: 'leaves the line', short: 'leaves', tone: 'calls' },
    lost: { text: `has lost ${it}`, short: 'lost it', tone: 'done' },
    failed: { text: `didn’t get ${it}`, short: 'gave up', tone: 'done' },
  };
  return statuses[belief];
}

/** By the state of a session. */
export const sessionStatuses: Readonly<Record<string, Status>> = {
  connecting: { text: 'connects', tone: 'waits' },
  connected: { text: 'is connected', short: 'connected', tone: 'holds' },
  suspended: { text: 'is disconnected', short: 'disconnected', tone: 'doubtful' },
  expired: { text: 'has lost its session', short: 'expired', tone: 'done' },
  authFailed: { text: 'can’t log in', tone: 'done' },
};

/** By the state of a breaker. */
export const breakerStatuses: Readonly<Record<string, Status>> = {
  closed: { text: 'closed', tone: 'holds' },
  open: { text: 'open', tone: 'waits' },
  'half-open': { text: 'half-open', tone: 'doubtful' },
  isolated: { text: 'held open', tone: 'waits' },
  disabled: { text: 'switched off', tone: 'done' },
  observing: { text: 'only observing', tone: 'done' },
};

/** @returns `breaker`, or `breaker 2` in a process that has several. */
export function breakerName({ breakers }: RecordedProcess, address: string): string {
  return breakers.length === 1 ? 'breaker' : `breaker ${/\d+$/.exec(machineOf(address))?.[0] ?? 1}`;
}

export const gapLabels: Readonly<Record<GapPeriod['why'], string>> = {
  trimmed: 'not kept',
  dropped: 'not recorded',
  silent: 'no news',
  unobserved: 'not observed',
};

/** @returns the last or else the first word of a name, as in `…2` for `billing-2`, if no other name has it there. */
export function abbreviate(name: string, names: readonly string[]): string {
  const wordOf = (whole: string, place: number): string | undefined => whole.match(/[\p{L}\p{N}]+/gu)?.at(place);
  const isOwn = (place: number): boolean =>
    wordOf(name, place) !== undefined &&
    names.every((other) => other === name || wordOf(other, place) !== wordOf(name, place));
  if (!names.includes(name) || wordOf(name, 1) === undefined) return name;
  return isOwn(-1) ? `…${wordOf(name, -1)}` : isOwn(0) ? `${wordOf(name, 0)}…` : name;
}

/** `/billing/616e61__lock__0000000001` becomes `lock-0001`. */
export function contenderName(path: string): string {
  return `lock-${path.slice(-10).replace(/^0{1,6}/, '')}`;
}
