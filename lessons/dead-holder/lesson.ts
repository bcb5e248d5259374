import { writesOf } from '../../core/analysis/facts/writes.ts';
import { handedOn } from '../../core/analysis/check/handed-on.ts';
import { all, reached } from '../../core/analysis/check/verdict.ts';
import { heartbeatWhileHung } from '../../core/analysis/facts/sessions.ts';
import { type HolderLockSettings, lockHolder, resource } from '../../core/simulator/cast/zookeeper.ts';
import { ms, seconds } from '../kit/knobs.ts';
import { lock } from '../../core/pictures/timeline/lanes/lock.ts';
import { lesson } from '../kit/lesson.ts';
import { hears } from '../kit/story/events.ts';
import { handover, stuckInLine } from '../kit/outcome/locks.ts';
import { doneIf } from '../kit/outcome/work.ts';
import { boFinishes, boGetsHisTurn, keptWhileAlive, turnSpoiled, lostAlive } from './checks.ts';
import { claimsOf } from './claims.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { closesSession, crashes, fates, faults, hangs, isLeftAlone, isToldToStop, kill, script } from './fates.ts';
import { heartbeats, standstill, worker } from './lanes.ts';

const knobs = {
  ...fates,
  fate: { ...fates.fate, value: hangs },
  killedAfterMs: ms('If she hangs, she is killed after', 60_000, { min: 0, max: 120_000, step: 1000 }, 'never'),
  workMs: ms('The work takes', 12_000, { min: 2000, max: 30_000, step: 500 }),
  limitMs: ms('Timeout on the work', 0, { min: 0, max: 60_000, step: 1000 }, 'none'),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** Ana and Bo run the same code. */
const workers =
  (options: Pick<HolderLockSettings, 'acquireWithinMs'> = {}) =>
  ({ sessionTimeoutMs, workMs, limitMs }: Knobs, { servers }: { servers: number }) => {
    const gate = { path: '/lock', permits: 1, sessionTimeoutMs, servers, ...options };
    const work = { resource: 'resource', workMs, ...(limitMs > 0 && { holdWithinMs: limitMs }) };
    const holder = (name: string) => lockHolder({ name, ...work, stopsOn: 'loss' }, gate);
    return { ...holder('ana'), ...holder('bo'), ...resource({ checks: false }) };
  };

const anaStartsMs = 200;
/** The time limit that the remedies set. */
const allowedMs = 20_000;
const unattended = { killedAfterMs: 0 };

/** Ana hangs if she is still at work by then. Getting the lock takes her less than 100 ms. */
const isHung = ({ fate, atMs, workMs }: Knobs) => fate === hangs && atMs < anaStartsMs + 100 + workMs;

export default lesson({
  id: 'dead-holder',
  title: 'A hung holder',
  topic: 'Heartbeats and liveness',
  question: 'The lock holder’s work hangs. When does the next one get the lock?',
  minutes: 9,
  code,
  path: 'Locks and sessions',
  explains: 'absent-holder',
  knobs,
  cast: workers(),
  starts: { ana: anaStartsMs, bo: 1000 },
  faults: (knobs) =>
    isHung(knobs) && knobs.killedAfterMs > 0 ? [kill(knobs.atMs + knobs.killedAfterMs)] : faults(knobs),
  script,
  names: { resource: 'the report' },
  scene: {
    omits: ['recipe'],
    isMirrored: true,
    hanging: ['ana', 'bo'],
    wires: ['ana', 'bo'].map((who) => [who, 'resource']),
  },
  events: {
    'ana-hangs': hears('ana/caller', 'hang'),
    'ana-is-still-heard': { find: (trace) => heartbeatWhileHung(trace, 'ana') },
    'ana-releases': (record) => record.kind === 'znode' && record.change === 'deleted',
    'bo-finishes': boFinishes,
  },
  conditions: {
    generous: ({ header: { knobs } }) => knobs['limitMs']! + knobs['workMs']! >= 30_000,
    'large-report': ({ header: { knobs } }) => knobs['workMs']! > knobs['sessionTimeoutMs']!,
  },
  endMs: 601_000,
  axisMs: 82_000,
  lanes: [lock('The lock'), heartbeats, worker('ana'), worker('bo')],
  bands: [standstill],
  remedies: {
    'short-session': {
      title: 'A shorter session timeout: 4 s',
      summary: 'Now short pauses cost the lock, too.',
      knobs: { sessionTimeoutMs: 4000 },
    },
    'work-timeout': {
      title: 'A 20 s timeout on the work',
      summary: 'You have to know how long good work can take.',
      knobs: { ...unattended, limitMs: allowedMs },
    },
    impatient: {
      title: 'Wait at most 20 s for the lock',
      summary: 'Bo needs something else to do.',
      knobs: unattended,
      cast: workers({ acquireWithinMs: allowedMs }),
    },
  },
  variants: {
    watchdog: {
      title: 'Kill the lock holder after 20 s',
      titleKnobs: ['fate'],
      summary: 'Everything else in that process dies with it.',
      faults: (knobs) => (isHung(knobs) ? [kill(anaStartsMs + allowedMs)] : faults(knobs)),
    },
    hung: {
      title: 'Nobody steps in',
      summary: 'Ana’s work never ends, and her client goes on sending heartbeats.',
      knobs: unattended,
    },
    killed: {
      title: 'Killed at work',
      summary: 'Ana crashes, and ZooKeeper waits out her session timeout.',
      knobs: { ...unattended, fate: crashes },
      axisMs: 20_000,
    },
    'told-to-stop': {
      title: 'Told to stop',
      summary: 'Ana closes her session on the way out.',
      knobs: { fate: isToldToStop, onExit: closesSession },
      axisMs: 20_000,
    },
  },
  // Ana is still at work when the hang comes, so every run tests the remedy.
  danger: { workMs: [6000, 18_000], atMs: [1500, 6000], killedAfterMs: [0, 0] },
  calm: { fate: isLeftAlone },
  text: {
    write: (knobs) => `ana and bo take /lock, work ${seconds(knobs.workMs)}, stop when expired
session timeout ${seconds(knobs.sessionTimeoutMs)}
5 s: ana's work hangs
65 s: kill ana
expect bo holds the lock after 65 s
show 82 s`,
    // Bo's lane here also marks the part of his wait that is too long.
    lanes: ['lock', 'bo=bo'],
  },
  outcome: [lostAlive, stuckInLine, turnSpoiled, handover],
  goal: 'work-goes-on',
  work: doneIf((trace) => writesOf(trace).some(({ isAccepted }) => isAccepted), 'the report is never written'),
  inTime: handedOn(1000),
  outcomes: { well: 'a report', late: 'late', harm: 'no report' },
  claims: {
    ...claimsOf(['as-written', 'short-session', 'watchdog', 'killed']),
    'never-his-turn': { statement: 'Bo never gets to do his work.', check: reached(boGetsHisTurn), of: ['impatient'] },
    'work-goes-on': {
      statement: 'Bo gets the lock within a minute and finishes his work, and nobody loses the lock while alive.',
      check: all(boGetsHisTurn, keptWhileAlive),
      of: ['work-timeout', 'watchdog', 'killed', 'told-to-stop'],
    },
  },
  earlier,
  sources: [
    'vertx-zookeeper issue #33: a lock is not released when a node goes down',
    'spring-cloud-zookeeper issue #279',
    'ZooKeeper Programmer’s Guide, “ZooKeeper Sessions”',
  ],
});
