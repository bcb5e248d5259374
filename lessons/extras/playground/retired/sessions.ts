/** Clients without a recipe: how each library handles its connection, and how servers agree. */

import { count, ms } from '../../../kit/knobs.ts';
import { actorsFor } from '../../../../core/simulator/cast/groups.ts';
import { connection } from '../../../../core/pictures/timeline/lanes/session.ts';
import { clientPresets, type ClientPreset } from '../../../../core/machines/session/behaviour.ts';
import type { Cue, Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import { sessionActor } from '../../../../core/simulator/cast/session.ts';
import { expiredSessions, lostConnections } from '../../../kit/outcome/sessions.ts';
import { networkKnobs, setOf, staged } from '../set.ts';

const knobs = {
  clients: count('Clients', 2, { min: 1, max: 5 }),
  sessionTimeoutMs: ms('Session timeout', 6000, { min: 1000, max: 40_000, step: 500 }),
  tickTimeMs: ms('Server tick (tickTime)', 2000, { min: 100, max: 4000, step: 100 }),
  everyMs: ms('Time between writes', 5000, { min: 100, max: 60_000, step: 100 }),
  fsyncMs: ms('Time to write to disk', 0, { min: 0, max: 500 }),
  endMs: ms('The run ends after', 25_000, { min: 4000, max: 120_000, step: 1000 }),
  ...networkKnobs,
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const names = ['ana', 'bo', 'cleo', 'dan', 'eve'];

function connected(knobs: Knobs, preset: ClientPreset, servers: 1 | 3 | 5, begins: 'serving' | 'looking'): Scenario {
  const { sessionTimeoutMs, tickTimeMs, everyMs, fsyncMs, endMs } = knobs;
  const clients = names.slice(0, knobs.clients);
  const input = { timeoutMs: sessionTimeoutMs, servers, behaviour: clientPresets[preset] };
  return staged(knobs, {
    actors: actorsFor(clients, (name) => sessionActor(name, input, [])),
    ensemble: { servers, begins, tickTimeMs, fsyncMs },
    script: clients.flatMap((name, place) => [
      ...requestCues(name, 1000 + 200 * place, everyMs, endMs),
      { atMs: endMs - 500 + 50 * place, to: `${name}/session`, event: { type: 'close' } },
    ]),
    endMs,
  });
}

/** Each client creates an ephemeral znode, watches the next client's, and writes periodically. */
function requestCues(name: string, fromMs: number, everyMs: number, endMs: number): Cue[] {
  const ask = (atMs: number, id: string, request: { op: string; [field: string]: unknown }): Cue => {
    return { atMs, to: `${name}/session`, event: { type: 'submit', id, request } };
  };
  const next = names[(names.indexOf(name) + 1) % names.length] ?? '';
  const writes = Array.from({ length: Math.max(0, Math.floor((endMs - fromMs - 2000) / everyMs)) }, (_, index) =>
    ask(fromMs + 1000 + index * everyMs, `write-${index}`, { op: 'setData', path: `/${name}`, data: '', version: -1 }),
  );
  return [
    ask(fromMs, 'make', { op: 'create', path: `/${name}`, data: '', mode: 'ephemeral' }),
    ask(fromMs + 500, 'watch', { op: 'exists', path: `/${next}`, watch: true }),
    ...writes,
  ];
}

const variant = (title: string, summary: string, ...[preset, servers, begins = 'serving']: Choice) => ({
  title,
  summary,
  scenario: (knobs: Knobs) => connected(knobs, preset, servers, begins),
});
type Choice = [preset: ClientPreset, servers: 1 | 3 | 5, begins?: 'serving' | 'looking'];

export const sessions = setOf({
  id: 'sessions',
  title: 'Sessions and servers',
  question: 'Kill the leader, or cut a client off. Which sessions end, and who says so?',
  summary: 'Clients that behave as well-known libraries do, on one, three or five servers.',
  path: 'Locks and sessions',
  outcome: [expiredSessions, lostConnections],
  figure: { lanes: names.map((name) => connection(name)) },
  knobs,
  variants: {
    'one-server': variant('One server', 'ZooKeeper 3.8’s own client.', 'zooKeeper38', 1),
    'three-servers': variant('Three', 'Three servers that have a leader: a majority is two.', 'zooKeeper38', 3),
    'five-servers': variant('Five', 'Five servers that have a leader: two of them may be away.', 'zooKeeper38', 5),
    'first-election': variant(
      'Election',
      'Three servers that have just been started, and look for a leader.',
      'zooKeeper38',
      3,
      'looking',
    ),
    'zookeeper-3.9.3': variant(
      'Java client 3.9.3',
      'ZooKeeper 3.9.3’s client, which gives up on a session without waiting to be told.',
      'zooKeeper393',
      3,
    ),
    curator: variant(
      'Curator',
      'Curator 5 declares the session lost by its own clock, and opens a new one.',
      'curator5',
      3,
    ),
    kazoo: variant('kazoo', 'kazoo 2.8 postpones its next ping whenever it receives something.', 'kazoo28', 3),
  },
});
