import type { Check } from '../../core/analysis/check/verdict.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { hybridCorrected } from '../../core/machines/clock/hybrid-clock.ts';
import { clockNodeMachine } from '../../core/machines/clock/node.ts';
import { type DecidingClock, stampedStoreMachine } from '../../core/machines/clock/stamped-store.ts';
import { trueClock } from '../../core/machines/clock/clocks.ts';
import { editorMachine } from '../../core/machines/clock/editor.ts';
import { versionedStoreMachine } from '../../core/machines/clock/versioned-store.ts';
import { warehouseMachine } from '../../core/machines/clock/warehouse.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../kit/knobs.ts';
import { lesson, type Lesson } from '../kit/lesson.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { luck } from '../kit/outcome/work.ts';
import { emits, enters, hears, last, withKnobs } from '../kit/story/events.ts';
import { parcel, saved, stampedValue } from './lanes.ts';
import { lastWriteKept, replacedBy, ships, parcelFate, lastWrite, store, warehouse } from './checks.ts';
import { code } from './code/index.ts';
import { fastClock, longWait, longWaitMs } from './costs.ts';
import { earlierOf } from './earlier/edition.ts';
import { anaWritesAtMs, byLooking, type Edits, onThePhone, skewMs } from './edits.ts';
import { whyLucky } from './luck.ts';
import { fastEast, lagMs, replicaEdits, stampedReplicas, versionedReplicas } from './replicas/cast.ts';
import { boWaitsMs, correctionLost, hadSeenTheTypo, hasReplicas, lastSave, lastSaveKept } from './replicas/checks.ts';
import { clerkLane, replicaLane } from './replicas/lanes.ts';

interface Clocks {
  /** Divides the error of Bo’s clock. */
  accuracy?: number;
  /** Hybrid clocks reject a timestamp that is further ahead of their own than this. */
  maxOffsetMs?: number;
}

const shipping: Actors = { [warehouse]: { machine: warehouseMachine, input: { name: warehouse, store } } };

/** When Bo learns of the typo. */
const learnsAtMs = ({ writesAtMs }: Edits) => (anaWritesAtMs + writesAtMs) / 2;

/** No machine hears the phone call, so it leaves no record. The stage draws it from Bo's input. */
const phoneCall = (knobs: Edits) =>
  knobs.hears === onThePhone ? { phoned: { by: 'ana', atMs: learnsAtMs(knobs) } } : {};

/** Ana and Bo each use their own server. @param decides which clock in a timestamp orders the writes. */
const servers =
  (decides: DecidingClock, { accuracy = 1, maxOffsetMs = Infinity }: Clocks = {}) =>
  (knobs: Edits): Actors => {
    const rules = { ...hybridCorrected, maxOffsetMs };
    const server = (name: string, offsetMs: number, more = {}) => {
      const input = { name, wall: { ...trueClock, offsetMs }, rules, keepAheadMs: 0, ...more };
      return { machine: clockNodeMachine, input, wires: { stamped: [], refused: [] }, clocked: true };
    };
    return {
      ana: server('ana', 0),
      bo: server('bo', skewMs(knobs) / accuracy, phoneCall(knobs)),
      [store]: { machine: stampedStoreMachine, input: { clock: decides }, wires: { kept: [], dropped: [] } },
      ...shipping,
    };
  };

const saves = (to: string, id: string, atMs: number): Cue => ({ atMs, to, event: { type: 'say', id, to: store } });

/** Ana saves the typo, Bo may look at it, he corrects it, and the parcel leaves. */
function edits(knobs: Edits & { shipsAfterMs: number }): Cue[] {
  const { writesAtMs, shipsAfterMs } = knobs;
  const looks = { atMs: learnsAtMs(knobs), to: store, event: { type: 'read', by: 'bo' } };
  return [
    saves('ana', 'typo', anaWritesAtMs),
    ...(knobs.hears === byLooking ? [looks] : []),
    saves('bo', 'correction', writesAtMs),
    { atMs: writesAtMs + shipsAfterMs, to: warehouse, event: { type: 'start' } },
  ];
}

/** No clock decides: each write names the version that it replaces. The clocks are there only for the stage. */
const versioned = {
  cast: (knobs: Edits): Actors => ({
    ana: { machine: editorMachine, input: { corrects: null, looksMs: 800, wall: trueClock } },
    bo: {
      machine: editorMachine,
      input: { corrects: 'typo', looksMs: 800, wall: { ...trueClock, offsetMs: skewMs(knobs) }, ...phoneCall(knobs) },
    },
    [store]: { machine: versionedStoreMachine, input: {}, wires: { kept: [], refused: [] }, disk: ['id', 'version'] },
    ...shipping,
  }),
  script: edits,
};

/** A server's earlier, unrelated writes. */
const earlier = (to: string, writes: number): Cue[] =>
  Array.from({ length: writes }, (_, i) => ({ atMs: 1000 + i * 10, to, event: { type: 'write', id: `${to}-${i}` } }));

/** What the story's variants share. The parcel leaves late enough for a save that is refused once. */
const onReplicas = {
  script: replicaEdits,
  knobs: { shipsAfterMs: 3500 },
  titleKnobs: [],
  axisMs: [4000, 12_000] as const,
};

/** The story runs on two replicas, and the other variants on one database. */
function checkOf(ofDatabase: Check, ofReplicas: Check): Check {
  return (trace) => (hasReplicas(trace) ? ofReplicas : ofDatabase)(trace);
}

function laneOf(ofDatabase: LaneOf | undefined, ofReplicas: LaneOf | undefined): LaneOf {
  return (run) => (hasReplicas(run.trace) ? ofReplicas : ofDatabase)?.(run);
}

const lastWriteFate: OutcomeReader = (trace, judged) => (hasReplicas(trace) ? lastSave : lastWrite)(trace, judged);

const today = lesson({
  id: 'clocks',
  title: 'Clocks',
  topic: 'Clock skew',
  question: 'Bo corrects the address. Where does the parcel go?',
  path: 'Agreement and time',
  knobs: {
    stampedMs: ms('Server clock as Bo saves', 3000, { min: 0, max: 12_000, step: 100 }),
    writesAtMs: ms('Bo writes at', 7000, { min: 5100, max: 10_000, step: 100 }),
    hears: choice('Bo learns of the typo', ['by looking', 'on the phone']),
    anasWrites: count('Earlier writes on Ana’s server', 0, { min: 0, max: 20 }),
    bosWrites: count('Earlier writes on Bo’s server', 0, { min: 0, max: 20 }),
    shipsAfterMs: ms('The parcel leaves after', 2000, { min: 1000, max: 5000, step: 100 }),
  },
  minutes: 10,
  vantage: 'omniscient',
  cast: servers('wall'),
  script: (knobs) => [...earlier('ana', knobs.anasWrites), ...earlier('bo', knobs.bosWrites), ...edits(knobs)],
  axisMs: 12_000,
  code,
  scene: {
    writes: { ana: '21 Elm St', bo: '12 Elm St' },
    drawing: { name: 'two-replicas' },
    // East runs the same code as West.
    code: ['ana', 'bo', 'west'],
  },
  events: {
    'ana-writes': hears('ana', 'say'),
    'typo-arrives': emits(store, 'kept'),
    'bo-looks': hears('bo', 'heard'),
    'correction-is-kept': last(emits(store, 'kept')),
    'bo-writes': hears('bo', 'say'),
    'correction-arrives': last(hears(store, 'heard')),
    'bo-is-refused': emits(store, 'refused'),
    'parcel-waits': enters(warehouse, 'undecided'),
    'parcel-leaves': enters(warehouse, 'shipped'),
    'bo-is-ahead': withKnobs((record, knobs) => hears('bo', 'say')(record) && knobs['stampedMs']! > record.atMs),
    'bo-is-behind': withKnobs((record, knobs) => hears('bo', 'say')(record) && knobs['stampedMs']! < record.atMs),
    'ana-saves': hears('ana/clerk', 'enter'),
    'bo-saves': hears('bo/clerk', 'enter'),
    'west-gets-the-typo': hears('west/db', 'copy'),
    'east-gets-the-correction': hears('east/db', 'copy'),
    'east-refuses': emits('east/db', 'refused'),
    'parcel-arrives': hears(warehouse, 'delivered'),
  },
  timedFaults: {
    skew: {
      label: 'West’s clock is slow by',
      apply: ({ fromMs, forMs }) => ({ knobs: { writesAtMs: fromMs, stampedMs: fromMs - forMs } }),
    },
    // West's clock stays as slow as it is by default, whenever Bo saves.
    gap: {
      label: 'Bo saves after',
      apply: ({ forMs }) => ({ knobs: { writesAtMs: anaWritesAtMs + forMs, stampedMs: anaWritesAtMs + forMs - 4000 } }),
    },
    cut: {
      label: 'The link is down',
      apply: ({ fromMs, forMs }) => ({
        decisions: [
          { type: 'fault', fault: { type: 'partition', between: ['west', 'east'], fromMs, toMs: fromMs + forMs } },
        ],
      }),
    },
  },
  conditions: {
    tie: ({ header }) => header.knobs['stampedMs'] === anaWritesAtMs,
    slow: ({ header }) => header.knobs['stampedMs']! < header.knobs['writesAtMs']!,
    'had-seen': hadSeenTheTypo,
    'long-wait': (trace) => boWaitsMs(trace) > longWaitMs,
  },
  numbers: {
    lagMs: () => lagMs,
    slowMs: ({ header }) => header.knobs['writesAtMs']! - header.knobs['stampedMs']!,
    waitMs: boWaitsMs,
  },
  lanes: [
    laneOf(saved('ana'), clerkLane('ana')),
    laneOf(undefined, replicaLane('east')),
    laneOf(undefined, replicaLane('west')),
    laneOf(saved('bo'), clerkLane('bo')),
    laneOf(stampedValue, undefined),
    parcel,
  ],
  remedies: {
    accurate: {
      title: 'Clocks twenty times as good',
      summary: 'Somebody has to keep them that good, on every server.',
      cast: servers('wall', { accuracy: 20 }),
    },
    corrected: {
      title: 'Save only if nothing has changed',
      summary: 'Every writer needs code that handles a refusal.',
      ...versioned,
    },
    hybrid: {
      title: 'Hybrid clock: time plus a counter',
      summary: 'One fast clock drags everybody’s stamps forward.',
      cast: servers('hybrid'),
    },
    vector: {
      title: 'Vector clock: a counter per server',
      summary: 'Unless Bo has read Ana’s write, someone has to choose.',
      cast: servers('vector'),
    },
    'replicas-accurate': {
      title: 'Two replicas: clocks ten times as good',
      summary: 'Somebody has to keep them that good, on every server.',
      cast: stampedReplicas('wall', 10),
      ...onReplicas,
    },
    'replicas-hybrid': {
      title: 'Two replicas: a hybrid clock',
      summary: 'One fast clock drags everybody’s stamps forward.',
      cast: stampedReplicas('hybrid'),
      ...onReplicas,
    },
    'replicas-versioned': {
      title: 'Two replicas: compare-and-set',
      summary: 'Bo has to wait for East.',
      cast: versionedReplicas,
      ...onReplicas,
    },
    'replicas-vector': {
      title: 'Two replicas: a vector clock',
      summary: 'Somebody has to pick an address.',
      cast: stampedReplicas('vector'),
      ...onReplicas,
    },
  },
  variants: {
    replicas: {
      title: 'Two replicas: last write wins',
      summary: 'Each stamps its own writes by its own clock.',
      cast: stampedReplicas('wall'),
      ...onReplicas,
    },
    'replicas-fast': {
      title: 'Two replicas: East’s clock is fast',
      summary: 'Ana’s write is stamped in the future, so Bo’s can’t replace it.',
      cast: fastEast,
      ...onReplicas,
    },
    'replicas-hybrid-quick': {
      title: 'Two replicas: a hybrid clock, and a quick correction',
      summary: 'Bo saves before West has Ana’s write.',
      cast: stampedReplicas('hybrid'),
      ...onReplicas,
      knobs: { ...onReplicas.knobs, writesAtMs: 5300, stampedMs: 1300 },
      titleKnobs: ['writesAtMs'],
    },
    counter: {
      title: 'A Lamport clock',
      summary: 'Its stamps can’t tell the time.',
      cast: servers('lamport'),
    },
    close: {
      title: 'A clock that is almost right',
      summary: 'It is slow by less than the time that Bo takes.',
      knobs: { stampedMs: 6800 },
    },
    program: {
      title: 'A program corrects the typo',
      summary: 'It is quicker than the clock is slow.',
      knobs: { writesAtMs: 5100, stampedMs: 4900 },
      axisMs: [4700, 5500],
    },
    'corrected-phone': {
      title: 'A version check and a phone call',
      summary: 'Bo hasn’t seen Ana’s write, so his first try is refused.',
      knobs: { hears: onThePhone },
      axisMs: [4000, 11_000],
      ...versioned,
    },
    'hybrid-strict': {
      title: 'A strict hybrid clock',
      summary:
        'Refuses to hear of any time half a second ahead of its own. So Bo’s server refuses Ana’s write, and the typo stays.',
      cast: servers('hybrid', { maxOffsetMs: hybridCorrected.maxOffsetMs }),
    },
    'counter-phone': {
      title: 'A Lamport clock and a phone call',
      summary: 'Bo’s server has never heard of Ana’s write.',
      cast: servers('lamport'),
      knobs: { hears: onThePhone, anasWrites: 1 },
    },
    'counter-busy': {
      title: 'A Lamport clock on a busy server',
      summary: 'Ana’s counter is much higher. Bo’s catches up when he reads her write.',
      cast: servers('lamport'),
      knobs: { anasWrites: 19 },
    },
    'counter-busy-phone': {
      title: 'A busy server and a phone call',
      summary: 'Ana’s counter is much higher, and Bo’s never catches up.',
      cast: servers('lamport'),
      knobs: { anasWrites: 19, hears: onThePhone },
    },
    'vector-phone': {
      title: 'A vector clock and a phone call',
      summary: 'Neither server has heard of the other’s write, and the stamps show it.',
      cast: servers('vector'),
      knobs: { hears: onThePhone },
    },
  },
  danger: { writesAtMs: [5100, 6500], stampedMs: [0, 6500] },
  calm: { stampedMs: 7000, writesAtMs: 7000 },
  outcome: [lastWriteFate, parcelFate, luck(whyLucky), longWait, fastClock],
  goal: 'correction-kept',
  work: ships,
  inTime: ships,
  outcomes: { well: 'right address', late: 'on hold', harm: 'wrong address' },
  claims: {
    'correction-lost': {
      statement: 'The correction was written last, and the typo is stored.',
      check: checkOf(replacedBy('correction', 'typo'), correctionLost),
      of: [
        'as-written',
        'program',
        'hybrid-strict',
        'counter-phone',
        'counter-busy-phone',
        'replicas',
        'replicas-hybrid-quick',
        'replicas-fast',
      ],
    },
    'correction-kept': {
      statement: 'The write that was made last is still stored in the end.',
      check: checkOf(lastWriteKept, lastSaveKept),
      of: [
        'accurate',
        'corrected',
        'corrected-phone',
        'close',
        'counter',
        'counter-busy',
        'hybrid',
        'vector',
        'vector-phone',
        'replicas-accurate',
        'replicas-hybrid',
        'replicas-versioned',
        'replicas-vector',
      ],
    },
  },
  sources: [
    'Distributed Systems: Hard Lessons from Production (2024)',
    'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978)',
    'Kulkarni et al., Logical Physical Clocks (2014)',
    'JediBrooker/WatchShelf#61; scylladb/scylladb#10966',
  ],
});

export default { ...today, earlier: earlierOf(today) } satisfies Lesson;
