import { faultSpansOn } from '../../core/analysis/facts/faults.ts';
import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { fencingTokensGrow, writesInOrder } from '../../core/analysis/check/writes-in-order.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import { bothHold } from '../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { lock } from '../../core/pictures/timeline/lanes/lock.ts';
import { stored } from '../../core/pictures/timeline/lanes/stored.ts';
import type { LockHolderInput } from '../../core/machines/lock/holder.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import { sessionActor } from '../../core/simulator/cast/session.ts';
import { kazooLockHolder, lockHolder, resource } from '../../core/simulator/cast/zookeeper.ts';
import { kazooPlace } from '../../core/simulator/cast/kazoo.ts';
import { ms, seconds, sessionTimeoutKnob } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { enters, type Event, hears, refused, withKnobs, writtenLate } from '../kit/story/events.ts';
import { twoHolders, lateWrite } from '../kit/outcome/locks.ts';
import { boHasWritten, learnsLate, luckyOrder } from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { turnOf, writtenTo } from './lanes.ts';
import { firstWrite, freezeDecided, sessionLeftMs, writeWithoutLock, wroteBeforeFreeze } from './readings.ts';

interface Help {
  stopsOn?: LockHolderInput['stopsOn'];
  /** The report refuses writes with an older token. */
  checks?: boolean;
  writes?: number;
}

const longSessionMs = 40_000;
const report = stored('resource', 'The report', 'numbers');
const path = '/report-lock';
const deleteAnasPlace = { op: 'delete', path: kazooPlace('ana', path), version: -1 };

/** Ana and Bo each work for a while and then write the report, as `with zk.Lock(path): work()` does. */
const workers =
  ({ stopsOn = 'nothing', checks = false, writes = 1 }: Help = {}) =>
  (knobs: { sessionTimeoutMs: number; workMs: number }, { servers }: { servers: number }) => {
    const gate = { path, permits: 1, sessionTimeoutMs: knobs.sessionTimeoutMs, servers };
    // kazoo's lock has no fencing token, and doesn't report a suspended session.
    const holder = checks || stopsOn === 'doubt' ? lockHolder : kazooLockHolder;
    const work = { resource: 'resource', workMs: knobs.workMs, stopsOn };
    const worker = (name: string, writes: number) => holder({ name, writes, ...work }, gate);
    return { ...worker('ana', writes), ...worker('bo', 1), ...resource({ checks }) };
  };

/** Bo's first heartbeat once Ana has been frozen for half the timeout. */
const heartbeatDuringFreeze = withKnobs(
  (record, { silentFromMs, sessionTimeoutMs }) =>
    record.kind === 'session' && record.change === 'touched' && record.atMs > silentFromMs! + sessionTimeoutMs! / 2,
);

/** Unlike `ana-wakes-up`, this doesn't happen after a freeze of no length. */
const freezeEnds: Event = {
  find: (trace) => faultSpansOn(trace, 'pause', 'ana').find(({ begins, toMs }) => toMs > begins.atMs)?.ends,
};

export default lesson({
  id: 'two-holders',
  title: 'Two holders',
  topic: 'Fencing tokens',
  question: 'Ana holds the lock and freezes for 20 s. Who writes the report?',
  minutes: 14,
  path: 'Locks and sessions',
  code,
  explains: 'overlapping-holders',
  knobs: {
    sessionTimeoutMs: sessionTimeoutKnob,
    silentFromMs: ms('Ana freezes at', 2000, { min: 500, max: 60_000, step: 500 }),
    silenceMs: ms('Ana is frozen for', 20_000, { min: 0, max: 90_000, step: 500 }),
    workMs: ms('Work before each write', 4500, { min: 100, max: 20_000, step: 100 }),
  },
  cast: workers(),
  starts: { bo: 1000 },
  faults: ({ silentFromMs, silenceMs }) => [
    { type: 'pause', process: 'ana', fromMs: silentFromMs, toMs: silentFromMs + silenceMs },
  ],
  scene: {
    drawing: { name: 'dashboard' },
    omits: ['recipe'],
    hanging: ['ana', 'bo'],
    job: 'query',
    isMirrored: true,
    machine: 'lockHolder',
  },
  events: {
    'late-write': writtenLate('ana', 'bo'),
    'write-refused': refused('ana'),
    'bo-is-heard': heartbeatDuringFreeze,
    'ana-writes': { find: (trace) => firstWrite(trace, 'ana') },
    'bo-writes': { find: (trace) => firstWrite(trace, 'bo') },
    'freeze-ends': freezeEnds,
    'freeze-decided': { find: freezeDecided },
    'bo-asks': hears('bo/caller', 'start'),
    'ana-sends': enters('ana/caller', 'calling.writing'),
    'ana-stops': enters('ana/caller', 'stopped'),
    'write-without-lock': { find: writeWithoutLock },
  },
  timedFaults: {
    freeze: {
      label: 'Ana is frozen',
      apply: ({ fromMs, forMs }) => ({ knobs: { silentFromMs: fromMs, silenceMs: forMs } }),
    },
    outage: {
      label: 'Ana’s network is down',
      apply: ({ fromMs, forMs }) => ({
        decisions: ['server-1', 'resource'].map((other) => ({
          type: 'fault',
          fault: { type: 'partition', between: ['ana', other], fromMs, toMs: fromMs + forMs },
        })),
      }),
    },
  },
  conditions: {
    frozen: ({ header }) => header.knobs['silenceMs']! > 0,
    'long-freeze': ({ header }) => header.knobs['silenceMs']! > longSessionMs,
    'wrote-before-freeze': wroteBeforeFreeze,
    'dial-ran-out': (trace) => sessionLeftMs(trace) <= 0,
  },
  numbers: { sessionLeftMs },
  axisMs: 25_000,
  lanes: [lock('The lock'), beliefs('ana'), beliefs('bo'), report],
  storyLanes: [turnOf('ana'), turnOf('bo'), writtenTo(report)],
  bands: [bothHold(['ana', 'bo'], 'both think they hold it', 'both claim it')],
  remedies: {
    'short-session': {
      title: 'A shorter timeout: 4 s',
      summary: 'Now short pauses cost the lock, too.',
      knobs: { sessionTimeoutMs: 4000 },
    },
    'long-session': {
      title: 'A longer timeout: 40 s',
      summary: 'When a holder dies, everyone waits 40 s.',
      knobs: { sessionTimeoutMs: longSessionMs },
    },
    careful: {
      title: 'Stop when the connection drops',
      summary: 'Even a brief disconnect makes her start the work over.',
      cast: workers({ stopsOn: 'doubt' }),
    },
    corrected: {
      title: 'Refuse writes from old holders',
      summary: 'The report has to check every write’s token.',
      cast: workers({ checks: true }),
    },
  },
  variants: {
    partitioned: {
      title: 'Cut off',
      summary:
        'Ana keeps running, but can’t reach ZooKeeper. She hears that her session has expired only when the cut ends, and keeps writing until then.',
      cast: workers({ stopsOn: 'loss', writes: 4 }),
      faults: ({ silentFromMs, silenceMs }, { servers }) =>
        cutOff('ana', servers, silentFromMs, silentFromMs + silenceMs),
    },
    intruder: {
      title: 'Cleo deletes Ana’s place in line',
      summary: 'Without an ACL, any client may. Ana holds the lock, works, and hears nothing of it.',
      cast: (knobs, place) => ({
        ...workers()(knobs, place),
        ...sessionActor('cleo', { timeoutMs: knobs.sessionTimeoutMs, servers: place.servers }, []),
      }),
      faults: () => [],
      script: () => [
        { atMs: 2000, to: 'cleo/session', event: { type: 'submit', id: 'delete', request: deleteAnasPlace } },
        { atMs: 3000, to: 'cleo/session', event: { type: 'close' } },
      ],
    },
  },
  danger: { silenceMs: [1000, 90_000], silentFromMs: [500, 4500] },
  map: {
    begins: ['silentFromMs', 500, 6500],
    lasts: ['silenceMs', 0, 64_000],
    point: 'A longer timeout moves the border. Numbering the holders removes it.',
    link: 'See every freeze',
    fault: 'Ana freezes',
    spot: 'Ana freezes at {silentFromMs} for {silenceMs}',
    harm: 'Ana writes over Bo',
  },
  calm: { silenceMs: 0 },
  text: {
    write: (knobs) => `ana and bo take /report-lock, work ${seconds(knobs.workMs)}, write the report
session timeout ${seconds(knobs.sessionTimeoutMs)}
${seconds(knobs.silentFromMs)}: pause ana for ${seconds(knobs.silenceMs)}
expect a late write`,
    lanes: ['lock', 'ana', 'bo', 'resource'],
  },
  outcome: [twoHolders, lateWrite, luckyOrder],
  goal: 'no-late-write',
  work: boHasWritten,
  outcomes: { well: 'safe', late: 'slow', harm: 'Bo’s work is lost' },
  claims: {
    'two-believe': {
      statement: 'Both believe at the same time that they hold the lock.',
      check: reached(beliefsApart('lock')),
      of: ['as-written', 'careful', 'corrected', 'partitioned', 'intruder'],
    },
    'late-write-taken': {
      statement: 'The report takes a write from the earlier holder after one from the later.',
      check: reached(writesInOrder),
      of: ['as-written', 'short-session', 'partitioned'],
    },
    'no-late-write': {
      statement: 'The report takes no write from an earlier holder after one from a later.',
      check: writesInOrder,
      of: ['long-session', 'corrected'],
    },
    'tokens-grow': {
      statement: 'Each new holder of the lock gets a higher fencing token.',
      check: fencingTokensGrow,
      of: ['corrected'],
    },
    'told-late': {
      statement:
        'Ana learns that her session has expired only when she can reach ZooKeeper again, after Bo got the lock.',
      check: learnsLate,
      of: ['partitioned'],
    },
  },
  earlier,
  sources: [
    'When LLM Failures Weren’t About Load, But Timing (DEV Community)',
    'Kleppmann, How to do distributed locking (2016)',
    'ZooKeeper Programmer’s Guide, “ZooKeeper Sessions”; Curator Tech Note 10',
  ],
});
