/** The case of kazoo issue #62: workers that poll keep ZooKeeper's queue full, and back off only after an error. */

import { actorsFor, named } from '../../core/simulator/cast/groups.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { stack } from '../../core/machines/stack/stack.ts';
import { pollerMachine } from '../../core/machines/workload/poller.ts';
import { patient, read } from './layers.ts';

const names = named('worker', 20);
const settings = { deadlineMs: 400, sessionTimeoutMs: 40_000 };

export const workerStarts = Object.fromEntries(names.map((name, index) => [name, 1000 + 400 * index]));

export function workers(hasTimeout: boolean, servers: number): Actors {
  return actorsFor(names, (worker) => {
    const [name, call] = [`${worker}/poller`, read(settings, servers)];
    const top = hasTimeout ? patient(call, settings) : call;
    const input = { name, calls: Infinity, workMs: 600, backOffMs: 15_000 };
    const poller = { machine: pollerMachine, input, wires: { call: [`${worker}/${top.name}`] } };
    return { [name]: poller, ...stack(worker, top, { callers: [name] }) };
  });
}
