/** A small system for each fallacy, in which one thing decides whether it is true. */

import { registered } from '../../core/simulator/cast/registries.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import { submit } from '../../core/machines/session/events.ts';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import { threadedApp } from '../how-breakers-work/cast.ts';
import { fixed, retrying } from '../how-retries-work/cast.ts';
import { oneClient, timeoutMs } from '../how-sessions-work/cast.ts';
import type { Primer } from '../kit/source/open/primer.ts';
import type { Fallacy } from './fallacies.ts';

/** A figure plays from a system that has settled, through the fault, to its result. */
export const [startMs, endMs] = [5000, 16_000];
export const faultMs = 5500;

/** One way, next door and far away. */
export const latenciesMs = [100, 2100];
/** How long the link takes for a small message. */
export const packetMs = 80;
/** How long a call keeps a worker. */
export const workMs = { alone: 600, withDecoding: 2000 };

type FallacyRun = Scenario & Pick<Primer, 'names' | 'cast'>;

const app = threadedApp({ traffic: 3 });
const listed = oneClient('once');
const client = { timeoutMs, servers: 1 };

/** @param serviceMs for each call, before and after the fault. */
function queueing(workers: number, serviceMs: [number, number]): Scenario {
  const scenario = retrying({ clients: 30, tries: 1, backoff: fixed, workers, queue: 20 }, { traffic: 3 });
  const cues = [1, faultMs].map((atMs, at) => ({
    atMs,
    to: 'service',
    event: { type: 'slow', serviceMs: serviceMs[at] },
  }));
  const queue = scenario.actors['service/queue']!;
  const actors = {
    ...scenario.actors,
    'service/queue': { ...queue, input: { ...queue.input, serviceMs: serviceMs[0] } },
  };
  return { ...scenario, actors, script: [...scenario.script, ...cues] };
}

function member(name: string, library: keyof typeof clientPresets): Actors {
  return registered(name, { path: `/${name}`, strategy: 'ownEntry' }, { ...client, behaviour: clientPresets[library] });
}

const deletion = submit('delete', { op: 'delete', path: '/ana', version: -1 });

export const fallacyRuns: Record<Fallacy['id'], (isFalse: boolean) => FallacyRun> = {
  reliable: (isFalse) => ({
    ...app,
    faults: isFalse ? [{ type: 'partition', between: ['app', 'service'], fromMs: faultMs }] : [],
  }),
  latency: (isFalse) => {
    const latencyMs = latenciesMs[Number(isFalse)]!;
    return { ...app, network: { latencyMs: [latencyMs, latencyMs], loss: 0 } };
  },
  bandwidth: (isFalse) => ({
    ...queueing(1, [packetMs, packetMs * (isFalse ? 10 : 1)]),
    names: { service: 'The link' },
  }),
  secure: (isFalse) => ({
    ...listed,
    actors: { ...listed.actors, ...(isFalse && sessionActor('stranger', client, [])) },
    script: isFalse ? [{ atMs: faultMs + 1000, to: 'stranger/session', event: { ...deletion } }] : [],
    cast: { omits: ['patience', 'sessions'] },
  }),
  topology: (isFalse) => ({
    ...app,
    actors: { ...app.actors, ...(isFalse && { successor: app.actors['service']! }) },
    script: [...app.script, ...(isFalse ? [{ atMs: faultMs, to: 'service', event: { type: 'broke' } }] : [])],
    names: { service: '10.0.0.1', successor: '10.0.0.2' },
    cast: { wires: [['app', 'service']] },
  }),
  administrator: (isFalse) => ({
    ...listed,
    ensemble: { tickTimeMs: 20, timeoutsMs: [4000, isFalse ? 4000 : timeoutMs] },
    faults: [{ type: 'pause', process: 'ana', fromMs: faultMs, toMs: faultMs + 5000 }],
    cast: { speaker: 'session' },
  }),
  cost: (isFalse) => queueing(4, [workMs.alone, isFalse ? workMs.withDecoding : workMs.alone]),
  homogeneous: (isFalse) => ({
    ...listed,
    actors: { ...member('ana', 'kazoo28'), ...member('bo', isFalse ? 'zooKeeper38' : 'kazoo28') },
    faults: ['ana', 'bo'].map((process) => ({ type: 'expire', process, fromMs: faultMs + 500 })),
    cast: { speaker: 'session', omits: ['patience', 'sessions'] },
  }),
};
