import { named } from './groups.ts';
import type { Actors } from '../../kernel/actor.ts';
import { taskWorkerMachine, type TaskWorkerInput } from '../../machines/tasks/task-worker.ts';
import type { Cue } from '../scenario/scenario.ts';
import { sessionActor } from './session.ts';
import { lockActor } from './zookeeper.ts';

/** Worker effects that need no recipient. */
const announced = [
  'listed',
  'claimed',
  'missed',
  'begun',
  'finished',
  'forfeited',
  'recovered',
  'shortLease',
  'stopped',
];

/** A worker of a task pool, with its own session and, if workers take turns, a lock that decides whose turn it is. */
export function taskWorker(input: TaskWorkerInput, timeoutMs: number, servers: number): Actors {
  const { name, path, turns } = input;
  const [worker, client] = [`${name}/worker`, `${name}/session`];
  const turn = turns === 'led' ? [`${name}/lock`] : [];
  const subscribers = [worker, ...turn];
  const unwired = Object.fromEntries(announced.map((type) => [type, []]));
  return {
    [worker]: {
      machine: taskWorkerMachine,
      input,
      wires: { submit: [client], close: [client], acquire: turn, release: turn, ...unwired },
    },
    ...(turns === 'led' && lockActor(name, worker, { path: `${path}/leader`, permits: 1 })),
    ...sessionActor(name, { timeoutMs, servers }, subscribers, { suspended: turn }),
  };
}

/** Fills the pool before any worker starts: a client at `pool/session`. */
export function poolFiller(servers: number): Actors {
  return sessionActor('pool', { timeoutMs: 10_000, servers }, []);
}

/** @returns the cues that create the pool's znodes. @param byMs when the filler closes its session. */
export function fillPool(path: string, tasks: number, byMs: number): Cue[] {
  const made = ['', '/available', '/pending', '/workers', '/done'].map((below) => path + below);
  const ids = named(`${path}/available/task`, tasks);
  const cues = [...made, ...ids].map((znode) => createCue(1, znode));
  return [...cues, { atMs: byMs, to: 'pool/session', event: { type: 'close' } }];
}

/** @returns the cue with which the filler creates a persistent znode. */
export function createCue(atMs: number, path: string): Cue {
  const request = { op: 'create', path, data: '', mode: 'persistent' };
  return { atMs, to: 'pool/session', event: { type: 'submit', id: 'fill', request } };
}
