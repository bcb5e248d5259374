import type { Actors } from '../../core/kernel/actor.ts';
import type { LeaseInput } from '../../core/machines/agreement/lease.ts';
import { leaseGrantorDisk } from '../../core/machines/agreement/lease-grantor.ts';
import type { LockHolderInput } from '../../core/machines/lock/holder.ts';
import { checkingHolder, grantor, leaseHolder } from '../../core/simulator/cast/leases.ts';
import { logNodes, tablesOf } from '../../core/simulator/cast/replicated-log.ts';
import { resource } from '../../core/simulator/cast/zookeeper.ts';

type Cast = (knobs: Readonly<Record<'termMs' | 'workMs', number>>) => Actors;

/** Counts from the reply, has no safety margin, and renews once per term. */
export const naive = { countsFrom: 'answer', drift: 0, jitter: 0, renewMs: 7000 } as const;
export const careful = { ...naive, countsFrom: 'request', drift: 0.01 } as const;

interface Safeguards {
  /** The report refuses older holders. */
  checks?: boolean;
  /** The grantor still knows of the lease, and of its number, when it is started again. */
  hasDisk?: boolean;
  /** With this, Ana checks her lease this long before each write leaves. It is part of her work's time. */
  sendMs?: number;
}

/** Ana writes a report now and then while she holds the lease, and Bo once. */
export function workers(
  counting: Partial<LeaseInput>,
  { checks = false, hasDisk = false, sendMs }: Safeguards = {},
): Cast {
  return ({ termMs, workMs }) => {
    const own = { termMs, answerMs: 5000, waits: true, ...counting };
    const work = { resource: 'resource', stopsOn: 'loss' } as const;
    const ana =
      sendMs === undefined
        ? leaseHolder({ name: 'ana', workMs, writes: 20, ...work }, own)
        : checkingHolder({ name: 'ana', workMs: workMs - sendMs, sendMs, writes: 20, resource: 'resource' }, own);
    return {
      ...grantor({ termMs }, hasDisk ? leaseGrantorDisk : []),
      ...ana,
      ...leaseHolder({ name: 'bo', workMs: 500, keeps: true, ...work }, own),
      ...resource({ checks }),
    };
  };
}

/** By then the replicas have a leader. */
const electedMs = 3000;

/** Three replicas, 100 ms apart, decide who has the lease. Ana has it to herself. */
export function replicated(job: Partial<LockHolderInput>, counting: Partial<LeaseInput> = {}) {
  const cast: Cast = ({ termMs, workMs }) => ({
    ...logNodes(3, { electionMs: 1000, heartbeatMs: 400 }, termMs),
    ...leaseHolder(
      { name: 'ana', workMs, resource: 'resource', stopsOn: 'loss', ...job },
      { termMs, answerMs: 2000, grantors: tablesOf(3), ...counting },
    ),
    ...resource({ checks: false }),
  });
  return {
    knobs: { latencyMs: 100, workMs: 100 },
    cast,
    starts: { ana: electedMs },
    faults: () => [],
    axisMs: [electedMs, 13_000] as const,
  };
}
