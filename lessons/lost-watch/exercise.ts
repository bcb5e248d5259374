import { actsOf, hasLeft } from '../../core/analysis/facts/programs.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { harms } from '../../core/pictures/timeline/lanes/bands.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import type { Attack } from '../../core/analysis/search/opponent.ts';
import { cueStrike, durationOf, freezesOf, messageStrikesOf, strikeWith } from '../../core/analysis/search/strikes.ts';
import { textOf } from '../../core/trace/fields.ts';
import type { Trace } from '../../core/trace/record.ts';
import type { Exercise, SceneRun } from '../kit/exercise/exercise.ts';
import { failure, isStopped, polling, unfinished } from '../kit/exercise/failures.ts';
import { admin, byAdmin, createRequest, setDataRequest } from '../kit/exercise/surroundings.ts';
import { priceLanes } from './exercise-lanes.ts';

const code = `async function refresh() {
  const { data } = await zk.getData(
    '/price', refresh);
  show(String(data));
}
await refresh();`;

/** The price, from when. */
const prices = [
  { atMs: 0, price: '$25' },
  { atMs: 2000, price: '$15' },
  { atMs: 4000, price: '$10' },
];
const quietFromMs = 6000;
const usual = { starts: { ana: 200 }, dueMs: 70_000 };

export const lostWatchExercise: Exercise = {
  id: 'lost-watch',
  goal: 'Show each new price within a second, and the latest one after any outage. Ask nothing while nothing changes.',
  staging: {
    speed: 2.5,
    names: { admin: 'Bo' },
    scene: { boxes: [{ id: 'ana' }, { id: 'shown', name: 'Her page' }] },
  },
  titles: { code: 'What Ana runs' },
  start: { code },
  calls: [
    [
      'await zk.getData(path, watcher)',
      'reads, and calls the watcher at the next change; throws if the connection breaks',
    ],
    ["zk.on('connected', listener)", 'calls the listener after every reconnection, also in a new session'],
    ["zk.on('expired', listener)", 'calls it when the session has expired; its requests wait for the next one'],
    ['show(price)', 'puts the price on Ana’s page'],
    ['setInterval(callback, ms)', 'as in Node'],
  ],
  edits: [
    {
      label: 'Read every five seconds',
      source: { code: `${code}\nsetInterval(refresh, 5000);` },
      why: 'Polling hides the lost watch, but every client now loads ZooKeeper all day.',
    },
    {
      label: 'Read on reconnect',
      source: { code: `${code}\nzk.on('connected', refresh);` },
      why: 'The idea is right. But a read fails if the connection breaks during it, and nothing catches that.',
    },
    {
      label: 'Same, and catch errors',
      source: {
        code: `async function refresh() {
  try {
    const { data } = await zk.getData(
      '/price', refresh);
    show(String(data));
  } catch (e) { console.log(e); }
}
zk.on('connected', refresh);
await refresh();`,
      },
      why: 'Each connection reads the price and sets the watch again. That also retries a read that was cut off.',
      holds: true,
    },
  ],
  hints: [
    'A watch belongs to a session. What sets it again in the next one?',
    "Read again in zk.on('connected', …). What happens if the connection breaks during a read?",
    'Add the listener before the first read, and catch the error of a failed read.',
  ],
  notTried: 'a deleted znode, or a server that lags behind',
  scenes: {
    usual,
    quiet: { summary: 'The price then stays the same for ten minutes.', starts: usual.starts, dueMs: 600_000 },
  },
  runsToEnd: true,
  cues: {
    price: {
      events: (dollars) => [byAdmin(setDataRequest('/price', `$${dollars}`))],
      describe: (dollars) => `The price changes to $${dollars}`,
      counts: 'price changes',
    },
  },
  settings: () => ({ zk: { opensAnother: true }, services: ['show'] }),
  surroundings: (_scene, servers) => ({
    actors: admin(servers),
    script: prices.map(({ atMs, price }) => ({
      atMs,
      ...byAdmin((atMs === 0 ? createRequest : setDataRequest)('/price', price)),
    })),
  }),
  lanes: priceLanes,
  bands: [harms(['price', 'ana'], 'out of date', 'stale')],
  attacks: (calm) => (calm.scene === usual ? attacksOn(calm) : []),
  judge({ trace, plan: { decisions } }) {
    if (hasLeft(trace, 'ana')) return undefined;
    const shown = actsOf(trace, 'showed');
    if (shown.length === 0 || actsOf(trace, 'threw').length > 0)
      return unfinished(trace, 'ana', `and shows no ${shown.length === 0 ? 'price' : 'more prices'}`);
    const isCalm = decisions.length === 0;
    const polls = isCalm ? polling(actsOf(trace, 'submit').filter(({ atMs }) => atMs > quietFromMs)) : undefined;
    if (polls) return polls;
    const lastChange = decisions.findLast((decision) => decision.type === 'turn');
    const expected = isCalm
      ? prices
      : [{ atMs: Infinity, price: lastChange ? `$${lastChange.value}` : prices.at(-1)!.price }];
    const endMs = isStopped(trace) ? trace.records.at(-1)!.atMs : Infinity;
    for (const { atMs, price } of expected.filter((each) => Math.max(each.atMs, 500) + 1000 <= endMs)) {
      const latest = shown.findLast((show) => show.atMs <= Math.max(atMs, 500) + 1000);
      if (latest?.value.includes(price)) continue;
      const text = `Ana still shows ${latest?.value ?? 'nothing'}, but the price is ${price}.${failedRead(trace)}`;
      const change = trace.records.findLast((record) => record.kind === 'znode' && record.data === price);
      return {
        ...failure('broken', text, latest, 'out of date'),
        atMs: Math.max(change?.atMs ?? 0, latest?.atMs ?? 0),
      };
    }
    return undefined;
  },
};

/** @returns a sentence, with a space before it, if the code has swallowed the error of its last request. */
function failedRead(trace: Trace): string {
  const reply = stepsOf(trace, 'ana/caller').findLast(({ event }) => event.type === 'replied');
  const error = textOf(reply?.event, 'error');
  return error === undefined ? '' : ` Her last request failed with ${error}, and she didn’t try again.`;
}

/** Each fault comes with a change of price, during it or after it. */
function attacksOn({ trace }: SceneRun): Attack[] {
  const outage = (fromMs: number, forMs: number) => strikeWith(cutOff('ana', 1, fromMs, fromMs + forMs)[0]!);
  const change = (atMs: number) => cueStrike('price', 20, Math.max(Math.round(atMs), 4100));
  const outages = [outage(quietFromMs, 20_000), outage(quietFromMs, 8000)];
  const hiccups = [...messageStrikesOf(trace, 'ana', 16), ...freezesOf(trace, 'ana', [1000])];
  return [
    ...outages.map((strike) => [strike, change(strike.atMs + durationOf(strike.decision) - 500)]),
    ...hiccups.map((strike) => [strike, change(strike.atMs + 100)]),
    ...[...outages, ...hiccups].map((strike) => [strike, change(55_000)]),
    [outages[0]!, outage(40_000, 20_000), change(80_000)],
  ];
}
