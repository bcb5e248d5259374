import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import { writesInOrder } from '../../core/analysis/check/writes-in-order.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import { bothHold } from '../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { lease, leased } from '../../core/pictures/timeline/lanes/lease.ts';
import { stored } from '../../core/pictures/timeline/lanes/stored.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { count, ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { emits, hears, last, writtenLate } from '../kit/story/events.ts';
import { twoHolders, lateWrite } from '../kit/outcome/locks.ts';
import { luck } from '../kit/outcome/work.ts';
import { careful, naive, replicated, workers } from './cast.ts';
import { everyHolderWrites, fewRounds, longWait, longWaitMs, manyRounds, whyLucky } from './checks.ts';
import { code } from './code/index.ts';
import { rounds } from './lanes.ts';
import {
  boWaitMs,
  decisionsOf,
  handedOver,
  idleMs,
  overstayMs,
  saveInTime,
  usableMs,
  wakesAtZero,
  writeWithoutLease,
} from './readings.ts';

const knobs = {
  termMs: ms('The lease lasts', 10_000, { min: 4000, max: 30_000, step: 1000 }),
  lateMs: ms('The grant takes', 2000, { min: 0, max: 4000, step: 100 }),
  lost: count('Renewals lost', 1, { min: 0, max: 6 }, 'in a row'),
  workMs: ms('Ana’s work before each write', 3000, { min: 100, max: 10_000, step: 100 }),
  frozenMs: ms('Ana is frozen for', 0, { min: 0, max: 60_000, step: 500 }),
};

/** When Ana asks for the lease. */
const asksMs = 200;

export default lesson({
  id: 'lease',
  title: 'Lease',
  topic: 'Leases',
  question: 'Her clock says the lease has one second left. May she write?',
  minutes: 11,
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
    ...freeze(7500, frozenMs),
  ],
  endMs: 30_000,
  code,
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
    'bo-writes': { find: (trace) => writesOf(trace).find(({ who }) => who === 'bo')?.step },
    'ana-renews': hears('ana/lock', 'renewed'),
    'last-write': last(hears('resource', 'write')),
    'ana-stops': emits('ana/lock', 'lost'),
    'handed-over': { find: handedOver },
    'saves-in-time': { find: saveInTime },
    'write-without-lease': { find: writeWithoutLease },
    'write-refused': { find: (trace) => writesOf(trace).find(({ isAccepted }) => !isAccepted)?.step },
  },
  timedFaults: {
    delay: { label: 'The grant takes', apply: ({ forMs }) => ({ knobs: { lateMs: forMs } }) },
    freeze: {
      label: 'Ana is frozen',
      apply: ({ fromMs, forMs }) => ({ decisions: freeze(fromMs, forMs).map((fault) => ({ type: 'fault', fault })) }),
    },
    'slow-save': {
      label: 'Her saves are held up',
      apply: ({ fromMs, forMs }) => {
        const fault: Fault = { type: 'partition', between: ['ana', 'resource'], fromMs, toMs: fromMs + forMs };
        return { decisions: forMs > 0 ? [{ type: 'fault', fault }] : [] };
      },
    },
  },
  conditions: {
    overstays: (trace) => overstayMs(trace) > 0,
    'beats-check': (_trace, _timing, runOf) => writesInOrder(runOf('frozen-check')).verdict === 'broken',
    'few-rounds': (trace) => decisionsOf(trace).length <= fewRounds,
    'long-delay': (trace) => trace.header.knobs['lateMs']! >= 3500,
    'long-wait': (trace) => boWaitMs(trace) >= longWaitMs,
    'wakes-at-zero': wakesAtZero,
    'work-done': (trace) => everyHolderWrites(trace).verdict === 'holds',
  },
  numbers: { boWaitMs, idleMs, overstayMs, usableMs, rounds: (trace) => decisionsOf(trace).length },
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
    frozen: {
      title: 'Frozen',
      summary: 'Ana counts from when she asks, and freezes before a write.',
      knobs: { frozenMs: 6000 },
      cast: workers(careful, { hasDisk: true }),
    },
  },
  variants: {
    fenced: {
      title: 'Frozen, with a fencing token',
      summary: 'The storage must check tokens, and the server must keep its last token on disk.',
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
    'plain-lock': {
      title: 'A plain lock for each write',
      summary: 'Ana keeps no countdown, and waits for two rounds of consensus on each write.',
      ...replicated({ rounds: 8, stopsOn: 'nothing' }, { ...naive, renewMs: Infinity }),
    },
    'plain-lease': {
      title: 'One lease, counted from the answer',
      summary: 'Ana renews at 70% of the term, and checks only her own clock in between.',
      titleKnobs: ['termMs'],
      ...replicated({ writes: 8 }, naive),
    },
    'frozen-margin': {
      title: 'Frozen, with a wider margin',
      summary: 'The last fifth of every lease goes unused.',
      knobs: { frozenMs: 6000 },
      cast: workers({ ...careful, drift: 1 / 9 }, { hasDisk: true }),
    },
    'frozen-check': {
      title: 'Frozen, with a check before each write',
      summary: 'One more look at the clock for each write.',
      knobs: { frozenMs: 6000 },
      cast: workers(careful, { hasDisk: true, sendMs: 100 }),
    },
    complete: {
      title: 'Count from asking, and send a token',
      summary: 'Ana renews at 70% of any term, and the report refuses older tokens.',
      cast: (values) => workers({ ...careful, renewMs: 0.7 * values.termMs }, { checks: true, hasDisk: true })(values),
    },
    'token-only': {
      title: 'Count from the answer, and send a token',
      summary: 'Ana still overstays, and the report takes her writes until it has seen Bo’s token.',
      cast: workers(naive, { checks: true, hasDisk: true }),
    },
  },
  // No renewal gets through, as in the story. Otherwise the lease would seldom end.
  danger: { lateMs: [0, 4000], lost: [4, 4], workMs: [1000, 4000] },
  calm: { lateMs: 0, lost: 0, frozenMs: 0 },
  outcome: [twoHolders, lateWrite, luck(whyLucky), longWait, manyRounds],
  goal: 'no-late-write',
  work: everyHolderWrites,
  outcomes: { well: 'no work lost', late: 'Ana never saves', harm: 'Bo’s work is lost' },
  claims: {
    'two-believe': {
      statement: 'Both believe at the same time that they hold the lease.',
      check: reached(beliefsApart('lock')),
      of: ['as-written', 'margin', 'frozen', 'fenced', 'frozen-margin', 'frozen-check', 'token-only'],
    },
    'late-write-taken': {
      statement: 'The report takes a write from the earlier holder after one from the later.',
      check: reached(writesInOrder),
      of: ['as-written', 'frozen'],
    },
    'never-both': {
      statement: 'At no time do both believe that they hold the lease.',
      check: beliefsApart('lock'),
      of: ['often', 'corrected', 'plain-lock', 'complete'],
    },
    'no-late-write': {
      statement: 'The report takes no write from an earlier holder after one from a later.',
      check: writesInOrder,
      of: [
        'margin',
        'often',
        'corrected',
        'fenced',
        'every-write',
        'replicated',
        'plain-lease',
        'complete',
        'token-only',
      ],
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

function freeze(fromMs: number, forMs: number): Fault[] {
  return forMs > 0 ? [{ type: 'pause', process: 'ana', fromMs, toMs: fromMs + forMs }] : [];
}
