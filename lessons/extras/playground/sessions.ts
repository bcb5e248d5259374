/** Clients without a recipe: how each library handles its connection, and how servers agree. */

import { connection } from '../../../core/lanes/session.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { clientPresets, type ClientPreset } from '../../../core/machines/session/behaviour.ts';
import type { Cue, EnsembleSettings, Scenario } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { sessionActor } from '../../../core/cast/zookeeper.ts';
import { expiredSessions, lostConnections } from '../../kit/outcome/sessions.ts';
import { networkKnobs, setOf, staged, knobValue } from './set.ts';

const names = ['ana', 'bo', 'cleo', 'dan', 'eve'];

function connected(knobs: Knobs, preset: ClientPreset, servers: 1 | 3 | 5, begins: 'serving' | 'looking'): Scenario {
  const clients = names.slice(0, knobValue(knobs, 'clients'));
  const behaviour = clientPresets[preset];
  const input = { timeoutMs: knobValue(knobs, 'sessionTimeoutMs'), servers, behaviour };
  const actors = clients.map((name) => sessionActor(name, input, []));
  const ensemble: EnsembleSettings = {
    servers,
    begins,
    tickTimeMs: knobValue(knobs, 'tickTimeMs'),
    fsyncMs: knobValue(knobs, 'fsyncMs'),
  };
  const endMs = knobValue(knobs, 'endMs');
  return staged(knobs, {
    actors: Object.assign({}, ...actors) as Actors,
    ensemble,
    script: clients.flatMap((name, place) => [
      ...requestCues(name, 1000 + 200 * place, knobValue(knobs, 'everyMs'), endMs),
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
  knobs: {
    clients: { label: 'Clients', unit: '', value: 2, min: 1, max: 5 },
    sessionTimeoutMs: { label: 'Session timeout', unit: 'ms', value: 6000, min: 1000, max: 40_000, step: 500 },
    tickTimeMs: { label: 'Server tick (tickTime)', unit: 'ms', value: 2000, min: 100, max: 4000, step: 100 },
    everyMs: { label: 'Time between writes', unit: 'ms', value: 5000, min: 100, max: 60_000, step: 100 },
    fsyncMs: { label: 'Time to write to disk', unit: 'ms', value: 0, min: 0, max: 500 },
    endMs: { label: 'The run ends after', unit: 'ms', value: 25_000, min: 4000, max: 120_000, step: 1000 },
    ...networkKnobs,
  },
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
