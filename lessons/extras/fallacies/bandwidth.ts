/** A shop sends its catalogue and its orders over one connection. The level is the catalogue's size, in kilobytes. */

import { range } from '../../../core/collections/range.ts';
import { sum } from '../../../core/collections/sum.ts';
import { type Clocked, emits, type Worked } from '../../../core/machines/plan.ts';
import { reactor } from '../../../core/machines/workload/reactor.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import {
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  runUntil,
  steadyNetwork,
  stepsAt,
  timer,
} from './run.ts';

export const rounds = 4;
/** 1 MB/s. */
export const kilobytesPerMs = 1;
export const limitMs = 1000;
const syncEveryMs = 1000;
const orderAfterMs = 150;
const orderKilobytes = 1;
const changedShare = 0.02;
const gzipRatio = 2;

interface Send {
  what: 'catalogue' | 'order';
  name?: string;
  round: number;
  kilobytes: number;
}

/** The connection sends one message after the other. */
const connection = reactor<{ freeAtMs: number }>('connection', {
  write: ({ freeAtMs }, { what, name, round, kilobytes, nowMs }: Clocked<Send>) => {
    const sentAtMs = Math.max(freeAtMs, nowMs) + kilobytes / kilobytesPerMs;
    return {
      change: { freeAtMs: sentAtMs },
      effects: [
        note(`${what} queued`, round, kilobytes),
        note(`${what} named`, round, name),
        timer(`${what} ${round}`, sentAtMs - nowMs),
      ],
    };
  },
  worked: (_, { id }: Worked) => {
    const [what, round] = id.split(' ');
    return emits(note(`${what} sent`, Number(round)));
  },
});

function sync(catalogue: number, fix: string | undefined): Pick<Send, 'name' | 'kilobytes'> {
  if (fix === 'changes') return { name: 'changes', kilobytes: catalogue * changedShare };
  if (fix === 'gzip') return { name: 'gzipped', kilobytes: catalogue / gzipRatio };
  return { name: 'catalogue', kilobytes: catalogue };
}

export function formatSize(kilobytes: number): string {
  return kilobytes < 1000 ? `${Math.round(kilobytes)}\u00A0kB` : `${Math.round(kilobytes / 10) / 100}\u00A0MB`;
}

/** @returns how long an order has waited so far, or undefined before it is placed. */
export function orderWaitMs(run: FallacyRun, round: number): number | undefined {
  const [queued] = notesOf(run, 'order queued', round);
  return queued && (notesOf(run, 'order sent', round)[0]?.atMs ?? run.nowMs) - queued.atMs;
}

/** @returns the size of a round's catalogue, and how much of it is still to be sent. */
export function catalogueOf(run: FallacyRun, round: number): { size: number; unsent: number } | undefined {
  const [queued] = notesOf(run, 'catalogue queued', round);
  if (!queued) return undefined;
  const size = Number(queued.value);
  const freeMs = round === 0 ? 0 : (notesOf(run, 'order sent', round - 1)[0]?.atMs ?? Infinity);
  const sent = Math.max(0, run.nowMs - Math.max(queued.atMs, freeMs)) * kilobytesPerMs;
  return { size, unsent: Math.max(0, size - sent) };
}

function judge(run: FallacyRun): FallacyVerdict {
  const waits = range(rounds).map((round) => orderWaitMs(run, round)!);
  const late = waits.filter((waitMs) => waitMs > limitMs).length;
  const delivered = notesOf(run, 'order sent').length;
  const each = sum(notesOf(run, 'catalogue queued').map(({ value }) => Number(value))) / rounds;
  const load = `The sync sends ${formatSize(each)} a second, and the link carries ${formatSize(1000 * kilobytesPerMs)}.`;
  if (late === 0 && delivered === rounds)
    return { isGood: true, heading: `Every order gets out within ${formatDuration(Math.max(...waits))}.`, why: load };
  return {
    isGood: false,
    heading: `${counted(late, 'orders')} waited for more than ${formatDuration(limitMs)}.`,
    why: `${load} The backlog only grows, and tiny orders wait behind it.`,
  };
}

function narrate(run: FallacyRun): FallacyStep[] {
  const backlogAt = (atMs: number): number =>
    sum(range(rounds).map((round) => catalogueOf(runUntil(run, atMs), round)?.unsent ?? 0));
  return [
    ...stepsAt(
      notesOf(run, 'catalogue queued', 0),
      ({ value }) => `The first sync puts ${formatSize(Number(value))} into the queue.`,
    ),
    ...stepsAt(
      notesOf(run, 'order queued').filter(({ atMs }) => backlogAt(atMs) > 0),
      ({ item, atMs }) => `Order ${item + 1} joins the queue, behind ${formatSize(backlogAt(atMs))}.`,
    ),
    ...stepsAt(
      notesOf(run, 'order sent'),
      ({ item }) => `Order ${item + 1} gets out after ${formatDuration(orderWaitMs(run, item)!)}.`,
    ),
  ];
}

export const bandwidth: FallacySystem = {
  startMs: 0,
  speed: 1,
  scenario: ({ level, fix }) => {
    const write = (atMs: number, send: Send) => ({ atMs, to: 'connection', event: { type: 'write', ...send } });
    return {
      actors: { connection: participant(connection, { freeAtMs: 0 }) },
      script: range(rounds).flatMap((round) => [
        write(1 + round * syncEveryMs, { what: 'catalogue', round, ...sync(level, fix) }),
        write(1 + round * syncEveryMs + orderAfterMs, { what: 'order', round, kilobytes: orderKilobytes }),
      ]),
      faults: [],
      network: steadyNetwork(0),
      endMs: 4400,
    };
  },
  judge,
  narrate,
};
