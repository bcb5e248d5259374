import { actorsFor } from '../../core/simulator/cast/groups.ts';
import { homemadeLock, type WaitingStyle } from '../../core/simulator/cast/homemade-lock.ts';
import { everyoneWakes, wokenAtOnce } from '../../core/analysis/check/herd.ts';
import { handedOn } from '../../core/analysis/check/handed-on.ts';
import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { stepListMachine, type ListedStep } from '../../core/machines/lock/step-list.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import type { Cue } from '../../core/simulator/scenario/scenario.ts';
import { resource } from '../../core/simulator/cast/zookeeper.ts';
import { choice, count, ms, sessionTimeoutKnob } from '../kit/knobs.ts';
import { waitingLine } from '../../core/pictures/timeline/lanes/line.ts';
import { lesson, type StoryFault } from '../kit/lesson.ts';
import { citedBy, enters, hears, last, type Match } from '../kit/story/events.ts';
import { twoHolders, handover } from '../kit/outcome/locks.ts';
import { luck, waitersServed } from '../kit/outcome/work.ts';
import { crowding, inStock, namesOf } from './cast.ts';
import {
  noLostUpdate,
  requestsATurn,
  requestsPerTurn,
  lostUpdate,
  secondReadOfLostUpdate,
  whyLucky,
} from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { bothWork, contender, stock } from './lanes.ts';

const knobs = {
  contenders: count('Workers', 3, { min: 2, max: 60 }, 'workers'),
  leaver: choice('Who leaves the line', ['Bo', 'Cleo', 'Dan', 'Ana', 'nobody']),
  leaves: choice('How', ['gives up', 'is killed']),
  leavesAtMs: ms('They leave at', 4000, { min: 2500, max: 10_000, step: 100 }),
  anaWorksMs: ms('Ana works for', 10_000, { min: 100, max: 20_000, step: 100 }),
  othersWorkMs: ms('The others work for', 3000, { min: 100, max: 5000, step: 100 }),
  sessionTimeoutMs: { ...sessionTimeoutKnob, value: 4000 },
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const few = ['ana', 'bo', 'cleo', 'dan'];
const leavers = ['bo', 'cleo', 'dan', 'ana'];
const isCrowd = (contenders = 0) => contenders > few.length;

/** Each takes the lock, reads the stock, sells something, and writes what is left. */
const sellers =
  (how: WaitingStyle) =>
  ({ contenders, anaWorksMs, othersWorkMs, sessionTimeoutMs }: Knobs, { servers }: { servers: number }): Actors => {
    const all = actorsFor(namesOf(contenders, few), (name) => {
      const [errand, lock] = [`${name}/errand`, `${name}/lock`];
      const steps: ListedStep[] = [
        { does: 'take', lock },
        { does: 'read', to: 'resource' },
        { does: 'work', ms: name === 'ana' ? anaWorksMs : othersWorkMs },
        { does: 'write', to: 'resource', adds: -1 },
      ];
      const wires = { acquire: [lock], release: [lock], close: [`${name}/session`] };
      return {
        [errand]: { machine: stepListMachine, input: { name, steps }, wires },
        ...homemadeLock(name, errand, { path: '/lock', sessionTimeoutMs, servers }, how),
      };
    });
    return { ...all, ...resource({ checks: false, value: String(inStock) }) };
  };

/** @returns the worker that leaves the line in this way, if any. */
function leaving({ contenders, leaver, leaves }: Knobs, how: 'gives up' | 'is killed'): string[] {
  return knobs.leaves.choices?.[leaves] === how
    ? namesOf(contenders, few).filter((name) => name === leavers[leaver])
    : [];
}

const givesUp = (knobs: Knobs): Cue[] =>
  leaving(knobs, 'gives up').map((name) => ({ atMs: knobs.leavesAtMs, to: `${name}/lock`, event: { type: 'cancel' } }));

const isKilled = (knobs: Knobs): Fault[] =>
  leaving(knobs, 'is killed').map((process) => ({ type: 'kill', process, fromMs: knobs.leavesAtMs }));

/** A few workers get a lane each. A crowd shares one. */
const shownFor =
  (crowd: boolean) =>
  (lane: LaneOf): LaneOf =>
  (run) =>
    isCrowd(run.trace.header.knobs['contenders']) === crowd ? lane(run) : undefined;

const isWrittenBy =
  (name: string): Match =>
  (record) =>
    record.kind === 'step' && record.event.type === 'write' && record.event['from'] === `${name}/errand`;

const asWritten: WaitingStyle = { watches: 'predecessor', assumesTurn: true };
const corrected: WaitingStyle = { watches: 'predecessor' };
const nobody = leavers.length;
const twenty = { knobs: { contenders: 20, leaver: nobody, anaWorksMs: 500, othersWorkMs: 500 }, axisMs: 13_000 };

export default lesson({
  id: 'lock-recipe',
  title: 'A homemade lock',
  topic: 'The lock recipe',
  question: 'The one before you in line gives up. Is it your turn?',
  path: 'Locks and sessions',
  minutes: 8,
  code,
  explains: 'orderly-queue',
  knobs,
  scene: {
    wires: ['ana', 'bo', 'cleo'].map((who) => [who, 'resource']),
    drawing: { name: 'tickets', options: { hidesNames: true } },
  },
  cast: sellers(asWritten),
  starts: ({ contenders }) =>
    isCrowd(contenders) ? crowding(contenders, namesOf(contenders, few)) : { bo: 800, cleo: 1400, dan: 2000 },
  script: givesUp,
  faults: isKilled,
  events: {
    'bo-leaves': hears('bo/lock', 'cancel'),
    'znode-deleted': (record) => record.kind === 'znode' && record.change === 'deleted',
    'cleo-waits-again': last(enters('cleo/lock', 'queued.waiting')),
    'cleo-reads': hears('cleo/errand', 'found'),
    'first-sale': (record) => record.kind === 'step' && record.actor === 'resource' && record.event.type === 'write',
    'bo-writes': isWrittenBy('bo'),
    'cleo-writes': isWrittenBy('cleo'),
    'dan-writes': isWrittenBy('dan'),
    'ana-writes': isWrittenBy('ana'),
    'both-read': { find: secondReadOfLostUpdate },
    'lost-update': citedBy(noLostUpdate),
  },
  timedFaults: {
    exit: {
      label: 'Bo runs out of patience',
      // Once Ana is done he has the lock, and nothing to give up.
      apply: ({ fromMs }): ReturnType<StoryFault['apply']> =>
        fromMs > knobs.anaWorksMs.value ? { knobs: { leaver: nobody } } : { knobs: { leavesAtMs: fromMs } },
    },
    crash: { label: 'The crash', apply: ({ fromMs }) => ({ knobs: { leavesAtMs: fromMs } }) },
  },
  axisMs: 15_000,
  lanes: [
    ...[...few.map(contender), stock].map(shownFor(false)),
    shownFor(true)(waitingLine('workers', 'The workers')),
  ],
  bands: [bothWork(few)],
  remedies: {
    patient: {
      title: 'Never give up waiting',
      summary: 'You wait, however long the line is.',
      script: () => [],
    },
    corrected: {
      title: 'Check who is ahead when you wake up',
      summary: 'A loop, and one more request for each turn.',
      cast: sellers(corrected),
    },
    holder: {
      title: 'Go in when the holder’s znode is deleted',
      summary: 'Every release wakes everyone.',
      cast: sellers({ ...asWritten, watches: 'holder' }),
    },
    polling: {
      title: 'No watch: check every 2 s',
      summary: 'Requests, even while nothing changes.',
      cast: sellers({ pollMs: 2000 }),
    },
  },
  variants: {
    herd: {
      title: 'Twenty watch the holder',
      summary: 'Everyone reads the line again at every release.',
      cast: sellers({}),
      ...twenty,
    },
    crowd: {
      title: 'Twenty watch the one before them',
      summary: 'A release wakes only the next in line.',
      cast: sellers(corrected),
      ...twenty,
    },
  },
  danger: { leaves: [0, 1], leaver: [0, 2], leavesAtMs: [2500, 4000], contenders: [4, 4] },
  calm: { contenders: 2, leaver: nobody },
  outcome: [lostUpdate, luck(whyLucky), twoHolders, requestsPerTurn, handover],
  goal: 'no-lost-update',
  work: waitersServed,
  inTime: handedOn(500),
  outcomes: { well: 'right count', late: 'slow', harm: 'a sale is lost' },
  claims: {
    'two-believe': {
      statement: 'Two believe at the same time that they hold the lock.',
      check: reached(beliefsApart('lock')),
    },
    'update-lost': {
      statement: 'Somebody writes over an update that they haven’t read.',
      check: reached(noLostUpdate),
    },
    'no-lost-update': {
      statement: 'Nobody writes over an update that they haven’t read.',
      check: noLostUpdate,
      of: ['patient', 'corrected', 'holder', 'polling', 'herd', 'crowd'],
    },
    'all-wake': { statement: 'One release wakes everyone who waits.', check: everyoneWakes, of: ['herd'] },
    'one-wakes': {
      statement: 'A release wakes one worker at most.',
      check: wokenAtOnce(1),
      of: ['corrected', 'crowd'],
    },
    'many-requests': {
      statement: 'On average, ZooKeeper has more than ten requests to answer for each turn.',
      check: reached(requestsATurn(10)),
      of: ['herd'],
    },
    'few-requests': {
      statement: 'On average, ZooKeeper has at most six requests to answer for each turn, however long the line is.',
      check: requestsATurn(6),
      of: ['crowd'],
    },
  },
  earlier,
  sources: [
    'ZooKeeper recipes, “Locks”',
    'kazoo 2.8.0, Lock._inner_acquire',
    'Netflix/curator issue #167: About herd effect',
  ],
});
