/** What the search needs to know of a design's records. */

import { sum } from '../../../collections/sum.ts';
import {
  expiryTimer,
  preludeMs,
  zookeeperId,
  type ParticipantEffect,
  type TurnSummary,
} from '../../../machines/program/design-protocol.ts';
import { hashOf } from '../../../analysis/search/attempts.ts';
import type { NewCall } from '../../../analysis/search/races/subject.ts';
import { machineOf, participantOf } from '../../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';

export function turnOf(record: TraceRecord): TurnSummary | undefined {
  const last = codeEffects(record).at(-1);
  return last?.type === 'turnEnded' ? last : undefined;
}

export function isExpiry(record: TraceRecord): boolean {
  return record.kind === 'step' && record.event['id'] === expiryTimer;
}

export function deadlinesOf(step: StepRecord): number[] {
  const deadlinesMs = step.set ? Object.values(step.set) : [];
  for (const effect of codeEffects(step)) {
    if (effect.type === 'work' && effect.id !== expiryTimer) deadlinesMs.push(step.atMs + effect.forMs);
    if (effect.type === 'marked' && effect.mark.is === 'key' && effect.mark.ttlMs)
      deadlinesMs.push(step.atMs + effect.mark.ttlMs);
  }
  return deadlinesMs;
}

/** @returns the lengths of a run's TTLs, timeouts and sleeps, and the time left until each instant that its code stored. */
export function waitsIn(records: readonly TraceRecord[]): { timersMs: number[]; storedMs: number[] } {
  const timersMs: number[] = [];
  const storedMs: number[] = [];
  for (const record of records) {
    if (record.kind !== 'step' || machineOf(record.actor) === 'session') continue;
    for (const dueMs of deadlinesOf(record)) timersMs.push(Math.round(dueMs - record.atMs));
    const turn = turnOf(record);
    if (!turn?.hasReadClock) continue;
    for (const [, json] of turn.changes)
      for (const digits of json?.match(/\d+/g) ?? []) storedMs.push(Number(digits) + preludeMs - record.atMs);
  }
  return { timersMs, storedMs };
}

/** @returns the first call that each participant makes at each place in the code. */
export function callsIn(records: readonly TraceRecord[]): NewCall[] {
  const calls = new Map<string, NewCall>();
  for (const record of records)
    for (const effect of codeEffects(record)) {
      const call = callOf(effect);
      if (!call) continue;
      const site = `${record.actor} ${effect.line} ${call.method}`;
      if (!calls.has(site))
        calls.set(site, { site, between: [participantOf(record.actor), call.to], atMs: record.atMs });
    }
  return [...calls.values()];
}

function callOf(effect: ParticipantEffect): { to: string; method: string } | undefined {
  if (effect.type === 'post' && effect.message.type === 'invoke')
    return { to: participantOf(effect.to), method: effect.message.method };
  const isRequest = effect.type === 'marked' && effect.mark.is === 'zk' && effect.mark.step === 'request';
  return isRequest ? { to: zookeeperId, method: (effect.mark as { method: string }).method } : undefined;
}

/** Further rounds of a loop don't make a new shape. */
const maxRepeats = 2;

/**
 * Hashes what each participant did, in its own order. The order among participants counts only for watched records.
 *
 * @param readsClock leaves out the values, which would make every run unique.
 */
export function designShape(
  records: readonly TraceRecord[],
  readsClock: boolean,
  isWatched: (record: TraceRecord) => boolean,
): number {
  const histories = new Map<string, number>();
  const repeats = new Map<string, number>();
  let watched = 0;
  for (const record of records) {
    const act = actOf(record, readsClock);
    if (act === undefined) continue;
    const count = (repeats.get(act) ?? 0) + 1;
    repeats.set(act, count);
    if (count > maxRepeats) continue;
    const who = participantOf(record.actor);
    histories.set(who, hashOf(act, histories.get(who)));
    if (isWatched(record)) watched = hashOf(who, watched);
  }
  return sum([watched, ...histories.values()]);
}

function actOf(record: TraceRecord, readsClock: boolean): string | undefined {
  if (isExpiry(record) && !turnOf(record)?.changes.length) return undefined;
  if (record.kind === 'step') return turnOf(record) && describeTurn(record, readsClock);
  if (record.kind === 'znode') return record.change + record.path;
  if (record.kind === 'session' && record.change === 'expired') return record.session;
  return isCrash(record) ? record.actor : undefined;
}

export function isCrash(record: TraceRecord): boolean {
  return record.kind === 'fault' && record.fault.type === 'kill' && record.change === 'begins';
}

/** Who ran which lines, and called whom. */
export function pathOf(step: StepRecord): string {
  let path = step.actor;
  for (const effect of codeEffects(step)) {
    path += ` ${effect.line}`;
    if (effect.type === 'post') path += `${effect.to}${effect.message.scope.origin}`;
    else if (effect.type === 'turnEnded') path += `:${effect.lines}`;
  }
  return path;
}

function describeTurn(step: StepRecord, readsClock: boolean): string {
  let values = '';
  for (const effect of codeEffects(step)) {
    if (effect.type === 'post') values += effect.message.json;
    else if (effect.type === 'turnEnded') values += effect.changes.join();
  }
  return pathOf(step) + (readsClock ? values.replace(/[\d.]+/g, '') : values);
}
