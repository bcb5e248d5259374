import { isLate, writesOf } from '../../core/analysis/facts/writes.ts';
import { counted } from '../../core/text/count.ts';
import { lesson } from '../kit/lesson.ts';
import { citedBy, emits } from '../kit/story/events.ts';
import { luck } from '../kit/outcome/work.ts';
import { knobs, locks, only, otherStarts, starts, faultChoice, chosenFault, workers } from './cast.ts';
import {
  exactly,
  isStuck,
  isWrittenLate,
  nobodyStuck,
  noLateWrite,
  eachLock,
  everyReportWritten,
  whyLucky,
} from './checks.ts';
import { code } from './code/index.ts';
import { anasLastWrite, historiesOf, isTakenAway, servicesWhere, workTimesOut } from './history.ts';
import { ana, anaUnderStage, bo, crashedServers, lockLane } from './lanes.ts';

const holdWithinMs = 10_000;

export default lesson({
  id: 'which-lock',
  title: 'Which lock?',
  topic: 'Lock services',
  question: 'Redis, etcd, Kubernetes or PostgreSQL: which lock is safe?',
  minutes: 10,
  path: 'Locks and sessions',
  vantage: 'omniscient',
  knobs,
  latencyMs: 2,
  cast: workers(),
  starts,
  script: (knobs) => [...otherStarts(knobs), ...chosenFault(knobs).cues],
  faults: (knobs) => chosenFault(knobs).faults,
  endMs: 75_000,
  names: { resource: 'the report' },
  code,
  scene: { drawing: { name: 'lock-board' }, code: ['ana'] },
  events: {
    ...Object.fromEntries(locks.map(({ id }) => [`bo-gets-${id}`, emits(`bo/${id}/lock`, 'held')])),
    'redis-expires': emits('redis', 'ended'),
    'etcd-expires': emits('etcd', 'ended'),
    'bo-is-stuck': { find: (trace) => (historiesOf(trace).some(isStuck) ? trace.records.at(-1) : undefined) },
    'late-in-postgres': { find: (trace) => writesOf(trace, 'resource/postgres').find(isLate)?.step },
    'write-refused': {
      find: (trace) =>
        historiesOf(trace)
          .flatMap(({ writes }) => writes)
          .find(({ isAccepted }) => !isAccepted)?.step,
    },
    'ana-leaves-etcd': emits('ana/etcd/lock', 'lost'),
    'ana-stops-leading': emits('ana/kubernetes/lock', 'lost'),
    'late-write': citedBy(noLateWrite),
    'bo-writes': { find: (trace) => writesOf(trace, ({ who }) => who === 'bo')[0]?.step },
    'work-times-out': workTimesOut,
    'ana-writes': { find: anasLastWrite },
  },
  timedFaults: {
    trouble: {
      label: 'The fault lasts',
      apply: ({ fromMs, forMs }) => ({ knobs: { troubleFromMs: fromMs, troubleMs: forMs } }),
    },
  },
  conditions: { 'loses-a-lock': (trace) => historiesOf(trace).some(isTakenAway) },
  numbers: {
    overwritten: (trace) => counted(historiesOf(trace).filter(isWrittenLate).length, 'reports'),
    'late-with': (trace) => servicesWhere(trace, isWrittenLate),
    'lost-with': (trace) => servicesWhere(trace, isTakenAway),
  },
  axisMs: 44_000,
  lanes: [ana, ...locks.map(lockLane), bo],
  storyLanes: [anaUnderStage, crashedServers],
  remedies: {
    'long-term': {
      title: 'A longer lock timeout: 30 s',
      summary: 'When a holder dies, everyone waits that long.',
      knobs: { termMs: 30_000 },
    },
    etcd: {
      title: 'Use etcd: it’s replicated',
      summary: 'A cluster to run.',
      knobs: { lock: only('etcd') },
    },
    'postgres-timeout': {
      title: 'PostgreSQL, and time out the work',
      summary: 'Bo waits for as long as Ana is frozen.',
      knobs: { lock: only('PostgreSQL') },
      cast: workers({ holdWithinMs }),
    },
    corrected: {
      title: 'Check the lock inside the write',
      summary: 'The report has to live where the lock does, or check fencing tokens.',
      cast: workers({ checks: true }),
    },
    'short-term': {
      title: 'Check inside, and shorten the lock timeout to 4 s',
      summary: 'Now shorter pauses cost the lock, too.',
      knobs: { termMs: 4000 },
      cast: workers({ checks: true }),
    },
    both: {
      title: 'Check inside, and time out the work',
      summary: 'You also have to know how long good work can take: here, 10 s.',
      cast: workers({ checks: true, holdWithinMs }),
    },
  },
  variants: {
    redis: {
      title: 'Redis alone',
      summary: 'The story’s freeze, with a lock on a fixed timer.',
      knobs: { lock: only('Redis') },
    },
    'redis-slow': {
      title: 'Redis and a slow job',
      summary: 'Nothing fails, but Ana’s work takes longer than her lock lasts.',
      knobs: { lock: only('Redis'), trouble: faultChoice('nothing'), workMs: 20_000 },
    },
    postgres: {
      title: 'Use PostgreSQL: it waits',
      summary: 'Bo waits for as long as Ana is frozen.',
      knobs: { lock: only('PostgreSQL') },
    },
    hung: {
      title: 'Ana hangs',
      summary: 'Her work never ends. The rest of her program runs.',
      knobs: { trouble: faultChoice('Ana hangs') },
    },
    crashed: {
      title: 'The servers crash',
      summary: 'They are back a second later. Ana is fine, and works on.',
      knobs: { trouble: faultChoice('servers crash') },
    },
    'etcd-checked': {
      title: 'etcd, with a transaction',
      summary: 'The report is a key in etcd. It’s written only if the lock is still the writer’s.',
      knobs: { lock: only('etcd') },
      cast: workers({ checks: true }),
    },
  },
  danger: {
    trouble: [faultChoice('Ana freezes'), faultChoice('servers crash')],
    troubleMs: [5000, 60_000],
    troubleFromMs: [1000, 3500],
  },
  calm: { trouble: faultChoice('nothing') },
  outcome: [eachLock, luck(whyLucky)],
  goal: 'no-late-write',
  work: everyReportWritten,
  inTime: nobodyStuck,
  outcomes: { well: 'safe', late: 'stuck', harm: 'late write' },
  claims: {
    'late-with-three': {
      statement: 'Ana writes over Bo with Redis, etcd and Kubernetes, but not with PostgreSQL.',
      check: exactly(isWrittenLate, 'Redis', 'etcd', 'Kubernetes'),
      of: ['as-written', 'redis', 'redis-slow', 'etcd', 'postgres'],
    },
    'stuck-with-three': {
      statement: 'Bo waits for good with etcd, Kubernetes and PostgreSQL, but not with Redis.',
      check: exactly(isStuck, 'etcd', 'Kubernetes', 'PostgreSQL'),
      of: ['hung'],
    },
    'late-with-two': {
      statement: 'Ana writes over Bo with Redis and PostgreSQL, but not with etcd or Kubernetes.',
      check: exactly(isWrittenLate, 'Redis', 'PostgreSQL'),
      of: ['crashed'],
    },
    'no-late-write': {
      statement: 'No report takes a write from an earlier holder after one from a later.',
      check: noLateWrite,
      of: ['long-term', 'postgres', 'postgres-timeout', 'corrected', 'etcd-checked', 'hung', 'short-term', 'both'],
    },
    'nobody-stuck': {
      statement: 'With no lock does Bo wait for good for a holder that does nothing.',
      check: nobodyStuck,
      of: ['as-written', 'both'],
    },
  },
  sources: [
    'redis/docs, distributed-locks.md, “Disclaimer about consistency”',
    'etcd-io/website, learning/why.md',
    'kubernetes/client-go, tools/leaderelection/leaderelection.go',
    'PostgreSQL manual, “Advisory Locks”',
  ],
});
