/**
 * Two packers share a ZooKeeper lock, and Ana loses her link to ZooKeeper for a while. The level is the longest session
 * that the servers grant, in seconds.
 */

import { range } from '../../../core/collections/range.ts';
import { type Clocked, emits, noChange, post } from '../../../core/machines/plan.ts';
import { type Replied, submit } from '../../../core/machines/session/events.ts';
import { createEmpty } from '../../../core/machines/session/replies.ts';
import { type ReactorPlan, reactor } from '../../../core/machines/workload/reactor.ts';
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
  steadyNetwork,
  stepsAt,
  timer,
  withSession,
} from './run.ts';

const orders = 10;
export const packMs = 1460;
export const outage = { fromMs: 2500, toMs: 13_500 };
export const endMs = 18_000;
const path = '/packing';
/** A packer stops this long before its timeout, so that the last parcel is done in time. */
const marginMs = 2000;

interface Packer {
  askedMs: number;
  readsGrant: boolean;
  timeoutMs: number;
  /** When it sent the last request that ZooKeeper answered. The session lasts at least a timeout from then. */
  contactMs: number;
  order: number;
}

function claim(_: Packer, { nowMs }: Clocked<object>): ReactorPlan<Packer> {
  return { change: { contactMs: nowMs }, effects: [submit('claim', createEmpty(path, 'ephemeral'))] };
}

function goOn({ timeoutMs, contactMs }: Packer, nowMs: number, finished?: number): ReactorPlan<Packer> {
  const report = finished === undefined ? [] : [post('shelf', { type: 'done', order: finished })];
  if (nowMs - contactMs >= timeoutMs - marginMs) return emits<{ type: string }>(...report, note('stopped'));
  const heartbeat = submit(String(nowMs), { op: 'exists', path, watch: false });
  return emits<{ type: string }>(...report, heartbeat, post('shelf', { type: 'next' }));
}

const packer = reactor<Packer>('packer', {
  connected: (state, granted: { timeoutMs: number }) => {
    const timeoutMs = state.readsGrant ? granted.timeoutMs : state.timeoutMs;
    return {
      change: { timeoutMs },
      effects: [note('asked', 0, state.askedMs), note('granted', 0, granted.timeoutMs), note('assumes', 0, timeoutMs)],
    };
  },
  begin: claim,
  notified: claim,
  replied: (state, { id, error, nowMs }: Clocked<Replied>) => {
    if (id === 'claim') return error ? emits(submit('wait', { op: 'exists', path, watch: true })) : goOn(state, nowMs);
    if (id === 'wait' || error) return noChange;
    return { change: { contactMs: Number(id) }, effects: [] };
  },
  take: (_, { order }: { order: number }) => ({
    change: { order },
    effects: [note('packs', order), timer('pack', packMs)],
  }),
  worked: (state, { nowMs }: Clocked<object>) => goOn(state, nowMs, state.order),
});

/** It hands out the first order that isn't done, and relies on the lock to have one packer. */
const shelf = reactor<{ first: number }>('shelf', {
  next: ({ first }, { from }: { from: string }) =>
    first < orders ? emits(post(from, { type: 'take', order: first })) : noChange,
  done: ({ first }, { order }: { order: number }) => ({
    change: { first: Math.max(first, order + 1) },
    effects: [note('done', order)],
  }),
});

/** @returns Ana's session timeout, as she asked for it, as she counts it, and as it was granted. */
export function timeoutsOf(run: FallacyRun): Record<'askedMs' | 'assumedMs' | 'grantedMs', number> {
  const read = (what: string): number => Number(notesOf(run, what).find(({ by }) => by === 'ana')!.value);
  return { askedMs: read('asked'), assumedMs: read('assumes'), grantedMs: read('granted') };
}

function judge(run: FallacyRun): FallacyVerdict {
  const twice = range(orders).filter((order) => notesOf(run, 'packs', order).length > 1).length;
  const done = new Set(notesOf(run, 'done').map(({ item }) => item)).size;
  const timeouts = timeoutsOf(run);
  const granted = formatDuration(timeouts.grantedMs);
  if (twice > 0)
    return {
      isGood: false,
      heading: `${counted(twice, 'orders')} packed twice.`,
      why: `Ana asked for ${formatDuration(timeouts.askedMs)} and got ${granted}, with no error. She keeps packing after Bo has the lock.`,
    };
  return {
    isGood: done === orders,
    heading: `${counted(done, 'orders')} packed, each once.`,
    why:
      notesOf(run, 'stopped').length > 0
        ? `Ana knows that she has only ${granted}, and stops in time. Packing pauses until Bo has the lock.`
        : `Ana’s session of ${granted} outlasts her ${formatDuration(outage.toMs - outage.fromMs)} offline, so the lock stays hers.`,
  };
}

/** When Ana's session ran out, if it has. */
export function expiryMs({ zooKeeper }: FallacyRun): number | undefined {
  return zooKeeper.find(({ change }) => change === 'expired')?.atMs;
}

function narrate(run: FallacyRun): FallacyStep[] {
  const { askedMs, grantedMs } = timeoutsOf(run);
  const packs = notesOf(run, 'packs');
  const repeats = packs.filter(({ item }, at) => packs.findIndex((own) => own.item === item) < at);
  const expiredMs = expiryMs(run);
  return [
    ...stepsAt(
      packs.slice(0, 1),
      () =>
        `Ana asks for a ${formatDuration(askedMs)} session, and is given ${formatDuration(grantedMs)}. She takes the lock and starts packing.`,
    ),
    { atMs: outage.fromMs, text: 'Ana’s link to ZooKeeper drops, and her session starts to run out.' },
    ...stepsAt(notesOf(run, 'stopped'), () => 'Ana knows that her session is nearly over, and stops packing.'),
    ...(expiredMs === undefined ? [] : [{ atMs: expiredMs, text: 'Ana’s session ends, so the lock goes to Bo.' }]),
    ...stepsAt(repeats.slice(0, 1), ({ item }) => `Ana and Bo both pack order ${item + 1}.`),
    { atMs: outage.toMs, text: 'Ana’s link is back.' },
  ];
}

export const administrator: FallacySystem = {
  startMs: 300,
  speed: 3.2,
  scenario: ({ level, fix }) => {
    const askedMs = fix === 'longer' ? 60_000 : 20_000;
    const app = participant(packer, {
      askedMs,
      readsGrant: fix === 'granted',
      timeoutMs: askedMs,
      contactMs: 0,
      order: 0,
    });
    const client = { timeoutMs: askedMs };
    return {
      actors: {
        ...withSession('ana', app, client),
        ...withSession('bo', app, client),
        shelf: participant(shelf, { first: 0 }),
      },
      ensemble: { tickTimeMs: 100, timeoutsMs: [4000, level * 1000] },
      script: ['ana', 'bo'].map((name, at) => ({ atMs: 400 + at * 400, to: `${name}/app`, event: { type: 'begin' } })),
      faults: [{ type: 'partition', between: ['ana', 'server-1'], ...outage }],
      network: steadyNetwork(20),
      endMs,
    };
  },
  judge,
  narrate,
};
