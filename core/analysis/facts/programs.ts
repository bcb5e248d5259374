/** What a reader's code did in a run. It is all in the trace, so nothing here runs the code. */

import type { ProgramEffect } from '../../machines/program/protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { faultRecordsOf } from './faults.ts';
import { type Interval, oncePerTrace, stepsOf } from './steps.ts';

/** A line of somebody's code, at one record of the trace. The store's code is run by `resource`. */
export interface CodePlace {
  who: string;
  line: number;
  atMs: number;
  seq: number;
}

export type ProgramAct<Type extends ProgramEffect['type'] = ProgramEffect['type']> = ProgramEffect & {
  type: Type;
} & CodePlace;

const actsByType = oncePerTrace((trace) => {
  const byType = new Map<string, ProgramAct[]>();
  for (const { actor, atMs, seq, effects } of stepsOf(trace))
    for (const effect of effects) {
      if (!('line' in effect)) continue;
      if (!byType.has(effect.type)) byType.set(effect.type, []);
      byType.get(effect.type)!.push({ who: participantOf(actor), atMs, seq, ...effect } as ProgramAct);
    }
  return byType;
});

/** @returns the effects of one type that everybody's code had, or one participant's. */
export function actsOf<Type extends ProgramEffect['type']>(
  trace: Trace,
  type: Type,
  who?: string,
): readonly ProgramAct<Type>[] {
  const all = (actsByType(trace).get(type) ?? []) as ProgramAct<Type>[];
  return who === undefined ? all : all.filter((act) => act.who === who);
}

/** @returns where somebody's code was waiting, or had ended, at an instant; undefined if it hadn't started. */
export function placeAt(trace: Trace, who: string, atMs = Infinity): CodePlace | undefined {
  return actsOf(trace, 'ran', who).findLast((ran) => ran.atMs <= atMs);
}

/** Whether somebody gave up or was killed for good, and so isn't expected to finish. */
export function hasLeft(trace: Trace, who: string): boolean {
  return (
    actsOf(trace, 'gaveUp', who).length > 0 || killsOf(trace, who).some(({ fault }) => fault['toMs'] === undefined)
  );
}

function killsOf(trace: Trace, who: string) {
  return faultRecordsOf(trace).filter(
    ({ actor, change, fault }) => actor === who && change === 'begins' && fault.type === 'kill',
  );
}

/** One call of `work()`. It ends early if its process does. */
export interface ProgramJob extends CodePlace, Interval {
  result: string;
  isFinished: boolean;
}

export function jobsOf(trace: Trace): ProgramJob[] {
  return actsOf(trace, 'beganWork').map(({ who, line, atMs, seq, result }) => {
    const exits = [...killsOf(trace, who), ...actsOf(trace, 'gaveUp', who), ...actsOf(trace, 'threw', who)];
    const exitMs = Math.min(...exits.filter((exit) => exit.seq >= seq).map((exit) => exit.atMs));
    const finished = actsOf(trace, 'finishedWork', who).find(
      (act) => act.result === result && act.seq > seq && act.atMs <= exitMs,
    );
    return {
      who,
      line,
      atMs,
      seq,
      result,
      fromMs: atMs,
      toMs: finished?.atMs ?? exitMs,
      isFinished: finished !== undefined,
    };
  });
}

/** @returns the first job that begins while somebody else's is running, and that other one. */
export function firstOverlap(trace: Trace): { job: ProgramJob; other: ProgramJob } | undefined {
  const jobs = jobsOf(trace);
  for (const [index, job] of jobs.entries()) {
    const other = jobs.slice(0, index).find(({ who, toMs }) => who !== job.who && toMs > job.fromMs);
    if (other) return { job, other };
  }
  return undefined;
}
