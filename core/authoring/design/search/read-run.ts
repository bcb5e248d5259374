/** What the search needs to know of a design's records. */

import { sum } from '../../../collections/sum.ts';
import {
  expiryTimer,
  latencyMs,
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
  const bySite = new Map<string, NewCall>();
  const unanswered = new Map<unknown, NewCall>();
  for (const record of records) {
    if (record.kind !== 'step') continue;
    const { actor, atMs, event } = record;
    const answered = event.type === 'invoke' ? undefined : unanswered.get(event['call']);
    if (answered) answered.untilMs = atMs;
    for (const effect of codeEffects(record)) {
      const request = requestIn(effect);
      const site = request && `${actor} ${effect.line} ${request.method}`;
      if (site === undefined || bySite.has(site)) continue;
      const call = { site, between: [participantOf(actor), request!.to], atMs, untilMs: atMs + 2 * latencyMs };
      bySite.set(site, call);
      unanswered.set(request!.call, call);
    }
  }
  return [...bySite.values()];
}

function requestIn(effect: ParticipantEffect): { to: string; method: string; call: string } | undefined {
  if (effect.type === 'post' && effect.message.type === 'invoke')
    return { to: participantOf(effect.to), method: effect.message.method, call: effect.message.call };
  if (effect.type !== 'marked' || effect.mark.is !== 'zk' || effect.mark.step !== 'request') return undefined;
  return { to: zookeeperId, method: effect.mark.method, call: effect.mark.call };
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
