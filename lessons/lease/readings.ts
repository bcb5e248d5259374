/** What the story quotes from a run. */
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { leasesOf } from '../../core/analysis/facts/holdings.ts';
import { beliefsOf } from '../../core/analysis/facts/beliefs.ts';
import { type Step, stepsWith } from '../../core/analysis/facts/steps.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import type { Trace } from '../../core/trace/record.ts';

const expiryMs = (trace: Trace): number => leasesOf(trace)[0]?.toMs ?? Infinity;
const toTenths = (ms: number): number => Math.round(ms / 100) * 100;
const isOfLeader = ({ to }: Step): boolean => to.startsWith('up.leader');

/** How long Ana believes in her lease after the server has ended it. */
export function overstayMs(trace: Trace): number {
  const [belief] = beliefsOf(trace, 'ana/lock');
  return belief && belief.toMs > expiryMs(trace) ? toTenths(belief.toMs - expiryMs(trace)) : 0;
}

/** How long Ana can work under her first lease. */
export function usableMs(trace: Trace): number {
  const [belief] = beliefsOf(trace, 'ana/lock');
  return belief ? toTenths(belief.toMs - belief.fromMs) : 0;
}

/** How long Ana's lease outlasts the start of her freeze. */
export function idleMs(trace: Trace): number {
  const [freeze] = faultIntervals(trace, 'pause', 'ana');
  return freeze ? toTenths(Math.max(0, Math.min(freeze.toMs, expiryMs(trace)) - freeze.fromMs)) : 0;
}

/** How long Bo waits for the lease. */
export function boWaitMs(trace: Trace): number {
  const [asked] = stepsWith(trace, 'acquire', 'bo/caller');
  const [belief] = beliefsOf(trace, 'bo/lock');
  return asked ? toTenths((belief?.fromMs ?? trace.records.at(-1)!.atMs) - asked.atMs) : 0;
}

const wakesMs = (trace: Trace): number => faultIntervals(trace, 'pause', 'ana')[0]?.toMs ?? Infinity;

export function expiresInFreeze(trace: Trace): boolean {
  const atMs = expiryMs(trace);
  return faultIntervals(trace, 'pause', 'ana').some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

/** @returns Ana's first write after her freeze, if the server still counts the lease as hers. */
export function saveInTime(trace: Trace): Step | undefined {
  const fromMs = wakesMs(trace);
  const toMs = expiryMs(trace);
  return writesOf(trace).find(({ who, atMs }) => who === 'ana' && atMs >= fromMs && atMs < toMs)?.step;
}

/** Whether Ana's own count runs out while she is frozen. */
export function wakesAtZero(trace: Trace): boolean {
  return stepsWith(trace, 'lost', 'ana/lock')[0]?.atMs === wakesMs(trace);
}

export function writeWithoutLease(trace: Trace): Step | undefined {
  return writesOf(trace).find(({ who, atMs }) => who === 'ana' && atMs > expiryMs(trace))?.step;
}

/** @returns the step by which Ana has stopped and Bo has written. */
export function handedOver(trace: Trace): Step | undefined {
  const [stop] = stepsWith(trace, 'lost', 'ana/lock');
  const write = writesOf(trace).find(({ who }) => who === 'bo')?.step;
  return stop && write && (stop.seq > write.seq ? stop : write);
}

/** @returns a step for each request that the replicas agree on. */
export function decisionsOf(trace: Trace): Step[] {
  const decided = stepsWith(trace, 'committed', 'log').filter(isOfLeader);
  return decided.filter(({ effects }) => effects.some(({ command }) => command));
}
