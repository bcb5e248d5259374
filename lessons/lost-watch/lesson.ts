import { reached } from '../../core/analysis/check/verdict.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import { followerMachine, type FollowerInput } from '../../core/machines/znode/follower.ts';
import { writerMachine } from '../../core/machines/znode/writer.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import { ms, sessionTimeoutKnob } from '../kit/knobs.ts';
import { outage } from '../../core/pictures/timeline/lanes/bands.ts';
import { network } from '../../core/pictures/timeline/lanes/session.ts';
import { lesson } from '../kit/lesson.ts';
import { last, emits, type Event, type Match } from '../kit/story/events.ts';
import { expiredSessions } from '../kit/outcome/sessions.ts';
import { aside } from '../kit/outcome/note.ts';
import { catchesUp, follower, hearsPromptly, writer, latestPrice, restoredWatch } from './checks.ts';
import { code } from './code/index.ts';
import * as lanes from './lanes.ts';

const path = '/price';
const [saleFromMs, outageFromMs, endMs] = [3500, 7000, 90_000];
const duringTheOutage = { saleEndsMs: 13_000 };

/** Bo sets the price. Ana's shop follows it, with a client that opens a new session by itself, as Curator does. */
const shop =
  (care: Omit<FollowerInput, 'path'> = {}) =>
  ({ sessionTimeoutMs }: { sessionTimeoutMs: number }, { servers }: { servers: number }): Actors => ({
    [follower]: {
      machine: followerMachine,
      input: { path, ...care },
      wires: { submit: ['ana/session'], knows: [], uses: [] },
    },
    ...sessionActor('ana', { timeoutMs: sessionTimeoutMs, servers, behaviour: clientPresets.curator59 }, [follower]),
    [writer]: {
      machine: writerMachine,
      input: { path, value: '$20', tells: follower, tellAfterMs: 0 },
      // Bo doesn't notify Ana: that's what the watch is for.
      wires: { submit: ['bo/session'], knows: [], post: [] },
    },
    ...sessionActor('bo', { timeoutMs: 40_000, servers }, [writer]),
  });

const setPrice = (atMs: number, value: string): Cue => ({ atMs, to: writer, event: { type: 'change', value } });
const orders = Array.from({ length: 58 }, (_, at): Cue => {
  return { atMs: 1700 + 1500 * at, to: follower, event: { type: 'use' } };
});

const isPriceSet = emits(writer, 'knows');
const isConnected = emits('ana/session', 'connected');
const firstHeartbeatInOutage: Match = ({ kind, actor, atMs }) =>
  kind === 'send' && actor === 'ana/session' && atMs > outageFromMs;

const newPriceHeard: Event = {
  find: ({ records }) => records.slice(records.findLastIndex(isPriceSet)).find(emits(follower, 'knows')),
};

/** The first order once the sale has ended and Ana is back, whichever comes later. */
const nextOrder: Event = {
  find({ records }) {
    const settled = records.findLastIndex((record) => isPriceSet(record) || isConnected(record));
    return records.slice(settled).find(emits(follower, 'uses'));
  },
};

export default lesson({
  id: 'lost-watch',
  title: 'The lost watch',
  topic: 'Watches',
  question: 'You follow a setting. You reconnect. Will you hear of a change?',
  path: 'Locks and sessions',
  minutes: 10,
  code,
  scene: { closeUp: 'ana', hides: ['bo'], sessions: ['ana'], code: ['ana'] },
  knobs: {
    sessionTimeoutMs: sessionTimeoutKnob,
    outageMs: ms('Ana is cut off for', 13_000, { min: 0, max: 50_000, step: 500 }),
    saleEndsMs: ms('The sale ends at', 25_500, { min: 8000, max: 60_000, step: 500 }),
  },
  cast: shop(),
  starts: { ana: 700 },
  script: ({ saleEndsMs }) => [setPrice(saleFromMs, '$10'), setPrice(saleEndsMs, '$20'), ...orders],
  faults: ({ outageMs }, { servers }) =>
    outageMs === 0 ? [] : cutOff('ana', servers, outageFromMs, outageFromMs + outageMs),
  events: {
    'heartbeat-is-sent': firstHeartbeatInOutage,
    'first-read': emits(follower, 'knows'),
    'hears-sale-price': (record) => emits(follower, 'knows')(record) && record.atMs > saleFromMs,
    'ana-reconnects': last(isConnected),
    'sale-ends': last(isPriceSet),
    'hears-new-price': newPriceHeard,
    'next-order': nextOrder,
  },
  timedFaults: {
    cut: { label: 'Ana is offline', apply: ({ forMs }) => ({ knobs: { outageMs: forMs } }) },
  },
  conditions: {
    'missed-the-change': ({ records }) => records.findLastIndex(isPriceSet) < records.findLastIndex(isConnected),
  },
  endMs,
  axisMs: 36_000,
  lanes: [lanes.price, lanes.session, lanes.ana, lanes.orders],
  storyLanes: [network('ana'), lanes.price, lanes.session, lanes.ana],
  bands: [outage('ana', ['session', 'ana']), lanes.halfPrice],
  remedies: {
    persistent: {
      title: 'A persistent watch',
      summary: 'You need ZooKeeper 3.6 or newer, for “addWatch”.',
      cast: shop({ isPersistent: true }),
    },
    'watch-again': {
      title: 'Watch again in each session',
      summary: 'One more listener to write.',
      cast: shop({ inNewSession: 'watches' }),
    },
    corrected: {
      title: 'Read and watch in each session',
      summary: 'While she’s cut off, her price may still be old.',
      cast: shop({ inNewSession: 'reads' }),
    },
    poll: {
      title: 'Poll every 20 s instead',
      summary: 'Every client keeps asking, all day.',
      cast: shop({ pollMs: 20_000 }),
    },
    'long-session': {
      title: 'A longer timeout: 40 s',
      summary: 'A dead client goes unnoticed for 40 s.',
      knobs: { sessionTimeoutMs: 40_000 },
    },
  },
  variants: {
    'only-watches': {
      title: 'Watch again, after a missed change',
      summary: 'The sale ends during the outage, and her new watch has nothing to report.',
      cast: shop({ inNewSession: 'watches' }),
      knobs: duringTheOutage,
    },
    'also-reads': {
      title: 'Read and watch, after a missed change',
      summary: 'The sale ends during the outage, and her read brings the new price.',
      cast: shop({ inNewSession: 'reads' }),
      knobs: duringTheOutage,
    },
  },
  danger: { outageMs: [1000, 50_000], saleEndsMs: [8000, 60_000] },
  calm: { outageMs: 0 },
  onlookers: ['bo'],
  outcome: [latestPrice, restoredWatch, restoredWatch, aside(expiredSessions)],
  goal: 'catches-up',
  work: catchesUp,
  inTime: hearsPromptly,
  outcomes: { well: 'catches up', late: 'slow', harm: 'never hears' },
  claims: {
    'never-hears': {
      statement: 'Ana never learns the new price.',
      check: reached(catchesUp),
      of: ['as-written', 'persistent', 'only-watches'],
    },
    'catches-up': {
      statement: 'In the end, Ana has the price that was set last.',
      check: catchesUp,
      of: ['watch-again', 'corrected', 'poll', 'long-session', 'also-reads'],
    },
  },
  sources: [
    'ZooKeeper Programmer’s Guide, “ZooKeeper Watches”',
    'ClickHouse issue #2947: configuration in ZooKeeper is not refreshed after the session expired',
    'kazoo 2.8.0, KazooClient._session_callback',
  ],
});
