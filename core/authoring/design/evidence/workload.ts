/** Reads from a run when each participant had something to do, and so something for a fault to disturb. */

import { expiryTimer, narrator, zookeeperId } from '../../../machines/program/design-protocol.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../../trace/record.ts';
import { codeEffects, isCode } from '../code-effects.ts';

/** In the times of the records. Both ends belong to it. */
export interface RunPeriod {
  fromMs: number;
  toMs: number;
}

export interface ParticipantWork {
  who: string;
  /** The steps in which its code did anything. */
  turns: StepRecord[];
  /** While it had a task or a timer that wasn't over. */
  busy: RunPeriod[];
  /** Its messages to other participants, each for as long as it was on its way. */
  sent: (RunPeriod & { to: string })[];
  /** When it first used ZooKeeper. */
  sessionSinceMs: number;
  /** While its session had an ephemeral znode or a watch. */
  stakes: RunPeriod[];
}

export const overlaps = (a: RunPeriod, b: RunPeriod): boolean => a.fromMs <= b.toMs && b.fromMs <= a.toMs;

function workloadOf(records: readonly TraceRecord[], who: string): ParticipantWork {
  const steps = records.filter((record) => isCodeOf(record, who));
  const first = steps.find((step) => codeEffects(step).some((effect) => 'sessionMs' in effect));
  return {
    who,
    turns: steps.filter(isWork),
    busy: busyPeriods(records, who),
    sent: messagesOf(records, who),
    sessionSinceMs: first?.atMs ?? Infinity,
    stakes: [...znodePeriods(records, steps), ...steps.filter(setsWatch).map(({ atMs }) => since(atMs))],
  };
}

/** Leaves out ZooKeeper and the narrator, which have no work of the author's. */
export function workloadsOf(records: readonly TraceRecord[], ids: readonly string[]): ParticipantWork[] {
  return ids.filter((id) => id !== zookeeperId && id !== narrator).map((id) => workloadOf(records, id));
}

const since = (fromMs: number): RunPeriod => ({ fromMs, toMs: Infinity });

function isCodeOf(record: TraceRecord, who: string): record is StepRecord {
  return record.kind === 'step' && isCode(record.actor) && participantOf(record.actor) === who;
}

function isWork(step: StepRecord): boolean {
  const { type, id } = step.event;
  if (type === 'cue' || type === 'invoke') return true;
  if (type === 'skewed' || id === expiryTimer) return false;
  // Every start runs the lines of the top level.
  return codeEffects(step).some((effect) =>
    effect.type === 'turnEnded' ? effect.changes.length > 0 || (type !== 'start' && effect.lines > 0) : true,
  );
}

function busyPeriods(records: readonly TraceRecord[], who: string): RunPeriod[] {
  const periods: RunPeriod[] = [];
  const pending = new Set<string>();
  for (const record of records) {
    const wasBusy = pending.size > 0;
    if (isCodeOf(record, who)) trackPending(pending, record);
    else if (record.kind === 'fault' && record.fault.type === 'kill' && record.actor === who) pending.clear();
    if (!wasBusy && pending.size > 0) periods.push(since(record.atMs));
    if (wasBusy && pending.size === 0) periods.at(-1)!.toMs = record.atMs;
  }
  return periods;
}

function trackPending(pending: Set<string>, step: StepRecord): void {
  if (step.event.type === 'worked') pending.delete(`timer ${String(step.event['id'])}`);
  for (const effect of codeEffects(step)) {
    if (effect.type === 'work' && effect.id !== expiryTimer) pending.add(`timer ${effect.id}`);
    if (effect.type !== 'turnEnded') continue;
    for (const id of effect.cleared) pending.delete(`timer ${id}`);
    for (const { id, state } of effect.tasks) {
      if (state === 'finished') pending.delete(id);
      else pending.add(id);
    }
  }
}

function messagesOf(records: readonly TraceRecord[], who: string): ParticipantWork['sent'] {
  const sent = new Map<number | null, ParticipantWork['sent'][number]>();
  for (const record of records) {
    if (record.kind === 'send' && isCode(record.actor) && participantOf(record.actor) === who)
      sent.set(record.seq, { ...since(record.atMs), to: participantOf(record.to) });
    const message = (record.kind === 'arrive' || record.kind === 'lost') && sent.get(record.cause);
    if (message) message.toMs = record.atMs;
  }
  return [...sent.values()];
}

function znodePeriods(records: readonly TraceRecord[], steps: readonly StepRecord[]): RunPeriod[] {
  const sessions = new Set(steps.flatMap(({ event }) => (event.type === 'connected' ? event['sessionId'] : [])));
  const periods: RunPeriod[] = [];
  const open = new Map<string, RunPeriod>();
  for (const record of records) {
    if (record.kind !== 'znode') continue;
    if (record.change === 'created' && sessions.has(record.owner)) {
      periods.push(since(record.atMs));
      open.set(record.path, periods.at(-1)!);
    }
    if (record.change !== 'deleted' || !open.has(record.path)) continue;
    open.get(record.path)!.toMs = record.atMs;
    open.delete(record.path);
  }
  return periods;
}

function setsWatch(step: StepRecord): boolean {
  return codeEffects(step).some(
    (effect) => effect.type === 'submit' && 'watch' in effect.request && effect.request.watch,
  );
}
