/** Actors for a replicated log, and for a lease that is decided by one. */

import type { Actors } from '../../kernel/actor.ts';
import { leaseReplicaMachine } from '../../machines/agreement/lease-replica.ts';
import { replicatedLogMachine } from '../../machines/agreement/replicated-log.ts';
import { actorsFor, named } from './groups.ts';

/** The nodes' timeouts, which are well above the network delay. */
interface LogWaits {
  electionMs: number;
  heartbeatMs: number;
}

/** Nodes of a replicated log. With a lease term, each also has a lease table that applies the log. */
export function logNodes(count: number, { electionMs, heartbeatMs }: LogWaits, termMs?: number): Actors {
  const nodes = named('node', count).map((name) => `${name}/log`);
  const logs = actorsFor(nodes, (name) => {
    const table = termMs === undefined ? [] : [tableOf(name)];
    const input = { name, nodes, electionTimeoutMs: [electionMs, 2 * electionMs], heartbeatMs };
    const wires = { elected: [], committed: table, redirected: table };
    return { [name]: { machine: replicatedLogMachine, input, wires } };
  });
  if (termMs === undefined) return logs;
  const tables = actorsFor(nodes, (log) => {
    const input = { name: tableOf(log), termMs };
    return { [input.name]: { machine: leaseReplicaMachine, input, wires: { propose: [log] }, clocked: true } };
  });
  return { ...logs, ...tables };
}

/** @returns the addresses of the nodes' lease tables. */
export function tablesOf(count: number): string[] {
  return named('node', count).map((name) => `${name}/table`);
}

function tableOf(log: string): string {
  return log.replace('/log', '/table');
}
