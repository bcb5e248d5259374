import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import { writesInOrder } from '../../core/analysis/check/writes-in-order.ts';
import { bothHold } from '../../core/pictures/lanes/bands.ts';
import { beliefs } from '../../core/pictures/lanes/beliefs.ts';
import { lease, leased } from '../../core/pictures/lanes/lease.ts';
import { stored } from '../../core/pictures/lanes/stored.ts';
import type { LeaseInput } from '../../core/machines/agreement/lease.ts';
import { leaseGrantorDisk } from '../../core/machines/agreement/lease-grantor.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { grantor, leaseHolder } from '../../core/simulator/cast/leases.ts';
import { logNodes, tablesOf } from '../../core/simulator/cast/replicated-log.ts';
import { resource } from '../../core/simulator/cast/zookeeper.ts';
import { count, ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { emits, hears, last, writtenLate } from '../kit/story/events.ts';
import { twoHolders, lateWrite } from '../kit/outcome/locks.ts';
import { rounds } from './lanes.ts';
import { decisionsOf, handedOver, overstayMs, usableMs, waitedMs, writeWithoutLease } from './readings.ts';

const knobs = {
  termMs: ms('The lease lasts', 10_000, { min: 4000, max: 30_000, step: 1000 }),
  lateMs: ms('The grant takes', 2000, { min: 0, max: 4000, step: 100 }),
  lost: count('Renewals lost', 1, { min: 0, max: 6 }, 'in a row'),
  workMs: ms('Ana’s work before each write', 3000, { min: 100, max: 10_000, step: 100 }),
  frozenMs: ms('Ana is frozen for', 0, { min: 0, max: 60_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** When Ana asks for the lease. */
const asksMs = 200;

/** Counts from the reply, has no safety margin, and renews once per term. */
const naive = { countsFrom: 'answer', drift: 0, jitter: 0, renewMs: 7000 } as const;
const careful = { ...naive, countsFrom: 'request', drift: 0.01 } as const;

/**
 * Ana writes a report now and then while she holds the lease, and Bo once.
 *
 * @param checks the report refuses older holders.
 * @param hasDisk the grantor still knows of the lease, and of its number, when it is started again.
 */
const workers =
  (counting: Partial<LeaseInput>, { checks = false, hasDisk = false } = {}) =>
  ({ termMs, workMs }: Knobs) => {
    const own = { termMs, answerMs: 5000, waits: true, ...counting };
    const work = { resource: 'resource', stopsOn: 'loss' } as const;
    return {
      ...grantor({ termMs }, hasDisk ? leaseGrantorDisk : []),
      ...leaseHolder({ name: 'ana', workMs, writes: 20, ...work }, own),
      ...leaseHolder({ name: 'bo', workMs: 500, keeps: true, ...work }, own),
      ...resource({ checks }),
    };
  };

/** By then the replicas have a leader. */
const electedMs = 3000;

/** Three replicas, 100 ms apart, decide who has the lease. Ana has it to herself, and writes eight times. */
function replicated(job: { writes: number } | { rounds: number }) {
  return {
    knobs: { latencyMs: 100, workMs: 100 },
    cast: ({ termMs, workMs }: Knobs) => ({
      ...logNodes(3, { electionMs: 1000, heartbeatMs: 400 }, termMs),
      ...leaseHolder(
        { name: 'ana', workMs, resource: 'resource', stopsOn: 'loss', ...job },
        { termMs, answerMs: 2000, grantors: tablesOf(3) },
      ),
      ...resource({ checks: false }),
    }),
    starts: { ana: electedMs },
    faults: () => [],
    axisMs: [electedMs, 13_000] as const,
  };
}

export default lesson({
  id: 'lease',
  title: 'Lease',
  topic: 'Leases',
  question: 'Her clock says the lease has one second left. May she write?',
  minutes: 5,
  path: 'Agreement and time',
  vantage: 'omniscient',
  names: { grantor: 'the server', node: 'the cluster' },
  knobs,
  cast: workers(naive),
  starts: { ana: asksMs, bo: 3000 },
  faults: ({ lateMs, lost, frozenMs }) => [
    ...lateAnswer(lateMs),
    ...Array.from({ length: lost }, (): Fault => {
      return { type: 'cut', between: ['grantor', 'ana'], fromMs: 1000, toMs: 60_000 };
    }),
    ...(frozenMs > 0 ? [{ type: 'pause' as const, process: 'ana', fromMs: 7500, toMs: 7500 + frozenMs }] : []),
  ],
  endMs: 30_000,
  scene: {
    code: ['ana'],
    cluster: 'node',
    wires: [['bo', 'resource']],
    isMirrored: true,
    drawing: { name: 'lock-board' },
  },
  events: {
    'ana-asks': emits('ana/caller', 'acquire'),
    'ana-has-the-lease': emits('ana/lock', 'held'),
    'renewal-lost': {
      find: ({ records }) =>
        records.find((record) => {
          const sent = record.kind === 'lost' ? records[record.cause ?? -1] : undefined;
          return sent?.kind === 'send' && sent.message.type === 'renew';
        }),
    },
    'next-write': { find: ({ records }) => records.filter(hears('resource', 'write'))[1] },
    'lease-ends': emits('grantor', 'ended'),
    'late-write': writtenLate('ana', 'bo'),
    'ana-renews': hears('ana/lock', 'renewed'),
    'last-write': last(hears('resource', 'write')),
    'ana-stops': emits('ana/lock', 'lost'),
    'handed-over': { find: handedOver },
    'write-without-lease': { find: writeWithoutLease },
    'round-ends': { find: (trace) => decisionsOf(trace)[0] },
  },
  timedFaults: {
    delay: { label: 'The grant is on its way', apply: ({ forMs }) => ({ knobs: { lateMs: forMs } }) },
  },
  conditions: {
    overstays: (trace) => overstayMs(trace) > 0,
    'long-delay': ({ header }) => header.knobs['lateMs']! > 3500,
  },
  numbers: { overstayMs, usableMs, waitedMs, rounds: (trace) => decisionsOf(trace).length },
  axisMs: 14_000,
  lanes: [
    lease('grantor', 'The lease'),
    rounds,
    beliefs('ana', leased),
    beliefs('bo', leased),
    stored('resource', 'The report', 'report'),
  ],
  bands: [bothHold(['ana', 'bo'], 'both think they hold it', 'both claim it', 'lock', 0)],
  remedies: {
    margin: {
      title: 'Stop a second early',
      titleKnobs: ['termMs'],
      summary: 'The last second of every lease goes unused.',
      cast: workers({ ...naive, drift: 1 / 19 }),
    },
    corrected: {
      title: 'Count from when she asks',
      summary: 'She loses the time that the grant takes.',
      cast: workers(careful, { hasDisk: true }),
    },
    often: {
      title: 'Renew every three seconds',
      summary: 'More than twice as many renewals.',
      cast: workers({ ...naive, renewMs: 3000 }),
    },
  },
  variants: {
    frozen: {
      title: 'Frozen',
      summary: 'Ana counts from when she asks, and freezes before a write.',
      knobs: { frozenMs: 6000 },
      cast: workers(careful, { hasDisk: true }),
    },
    fenced: {
      title: 'Frozen, with a fencing token',
      summary: 'The report refuses a holder whose number is too low. The server keeps its count on disk.',
      knobs: { frozenMs: 6000 },
      cast: workers(careful, { checks: true, hasDisk: true }),
    },
    'every-write': {
      title: 'Ask three replicas for every write',
      summary: 'Taking the lock is a round of consensus, and so is giving it back.',
      ...replicated({ rounds: 8 }),
    },
    replicated: {
      title: 'One lease from three replicas',
      summary: 'Between renewals, Ana only checks her own clock.',
      ...replicated({ writes: 8 }),
    },
  },
  danger: { lateMs: [0, 4000], lost: [0, 4], workMs: [1000, 4000] },
  calm: { lateMs: 0, lost: 0, frozenMs: 0 },
  outcome: [twoHolders, lateWrite],
  goal: 'no-late-write',
  outcomes: { well: 'no work lost', late: 'slow', harm: 'Bo’s work is lost' },
  claims: {
    'two-believe': {
      statement: 'Both believe at the same time that they hold the lease.',
      check: reached(beliefsApart('lock')),
      of: ['as-written', 'margin', 'frozen', 'fenced'],
    },
    'late-write-taken': {
      statement: 'The report takes a write from the earlier holder after one from the later.',
      check: reached(writesInOrder),
      of: ['as-written', 'frozen'],
    },
    'never-both': {
      statement: 'At no time do both believe that they hold the lease.',
      check: beliefsApart('lock'),
      of: ['often', 'corrected'],
    },
    'no-late-write': {
      statement: 'The report takes no write from an earlier holder after one from a later.',
      check: writesInOrder,
      of: ['margin', 'often', 'corrected', 'fenced', 'every-write', 'replicated'],
    },
  },
  sources: [
    'Gray & Cheriton, Leases (1989), section 3.1',
    'Distributed Systems: Hard Lessons from Production',
    'Kleppmann, How to do distributed locking (2016)',
    'etcd-io/etcd, client/v3/lease.go',
  ],
});

/** The network delays the grantor's messages to Ana, starting just after her request. */
function lateAnswer(lateMs: number): Fault[] {
  const fromMs = asksMs + 1;
  return lateMs > 0 ? [{ type: 'partition', between: ['grantor', 'ana'], fromMs, toMs: fromMs + lateMs }] : [];
}
