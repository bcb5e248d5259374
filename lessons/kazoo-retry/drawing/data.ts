import type { Interval } from '../../../core/analysis/facts/steps.ts';

/**
 * Workers that poll ZooKeeper, its queue, and the customers whose reads wait in the same queue. Each worker is a row, in
 * which its call grows to the right, past its deadline or up to its timeout.
 *
 *        deadline
 *   ● ▬▬▬▬▬┊▬▬▬▬▬▬▬▬▬   ╲   ▭▭▭     ● ●
 *   ● ▬▬▬▬▬┊▬▬▬         ─   ▬▬▬  ─  ■ ●
 *   ● ▬▬▬  ┊            ╱   ▭▭▭
 */
export interface StageWorkerPool {
  boxes: Record<'workers' | 'zookeeper' | 'customers', string>;
  workers: PoolWorker[];
  /** In the order in which they are answered. */
  queue: QueuedRead[];
  customers: Customer[];
  deadlineMs: number;
  timeoutMs: number | undefined;
  /** When a try fails, which is when its retry gets to look at the deadline. */
  failuresMs: number[];
}

export interface PoolWorker {
  /** In order. A call that never returns lasts until Infinity. */
  calls: (Interval & { isAnswered: boolean })[];
}

export interface QueuedRead extends Interval {
  of: 'workers' | 'customers';
  /** Which of them has asked. */
  index: number;
  /** When its worker stopped waiting for the answer. */
  abandonedMs: number;
}

export interface Customer extends Interval {
  isServed: boolean;
}

export type WorkerActivity = 'waits' | 'works' | 'backs off';

export interface WorkerRow {
  activity: WorkerActivity;
  /** How long its latest call has taken. */
  tookMs: number;
}

export function isDuring({ fromMs, toMs }: Interval, atMs: number): boolean {
  return fromMs <= atMs && atMs < toMs;
}

/** @returns undefined before the worker's first call. */
export function rowAt({ calls }: PoolWorker, atMs: number): WorkerRow | undefined {
  const call = calls.findLast(({ fromMs }) => fromMs <= atMs);
  if (!call) return undefined;
  if (atMs < call.toMs) return { activity: 'waits', tookMs: atMs - call.fromMs };
  return { activity: call.isAnswered ? 'works' : 'backs off', tookMs: call.toMs - call.fromMs };
}

export function countWorkers({ workers }: StageWorkerPool, activity: WorkerActivity, atMs: number): number {
  return workers.filter((worker) => rowAt(worker, atMs)?.activity === activity).length;
}

export function tasksAt({ workers }: StageWorkerPool, atMs: number): number {
  return workers.flatMap(({ calls }) => calls).filter(({ isAnswered, toMs }) => isAnswered && toMs <= atMs).length;
}

/** A timer on a real machine fires a little late. */
const graceMs = 100;

export function isLate({ deadlineMs }: StageWorkerPool, tookMs: number): boolean {
  return tookMs > deadlineMs + graceMs;
}

export function lateCallsAt(pool: StageWorkerPool, atMs: number): number {
  return pool.workers
    .flatMap(({ calls }) => calls)
    .filter(({ fromMs, toMs }) => toMs <= atMs && isLate(pool, toMs - fromMs)).length;
}

export function failuresAt({ failuresMs }: StageWorkerPool, atMs: number): number {
  return failuresMs.filter((failedMs) => failedMs <= atMs).length;
}

export function queueAt({ queue }: StageWorkerPool, atMs: number): QueuedRead[] {
  return queue.filter((read) => isDuring(read, atMs));
}

export type CustomerFate = 'waits' | 'served' | 'left';

/** @returns one for each customer who has come. */
export function fatesAt({ customers }: StageWorkerPool, atMs: number): CustomerFate[] {
  return customers
    .filter(({ fromMs }) => fromMs <= atMs)
    .map(({ toMs, isServed }) => (atMs < toMs ? 'waits' : isServed ? 'served' : 'left'));
}

export function countCustomers(pool: StageWorkerPool, fate: CustomerFate, atMs: number): number {
  return fatesAt(pool, atMs).filter((own) => own === fate).length;
}
