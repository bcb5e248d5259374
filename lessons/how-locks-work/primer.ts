import { writerOf } from '../../core/analysis/facts/report.ts';
import { nameOf } from '../../core/text/names.ts';
import { count } from '../kit/knobs.ts';
import type { BeatControl } from '../kit/source/open/controls.ts';
import { definePrimer, type BeatMoment } from '../kit/source/open/primer.ts';
import { type Protection, sharedReport, timeoutMs } from './cast.ts';
import { code } from './code/index.ts';
import { holderDrawing } from './draw-holder.ts';
import { type Facts, judge, watch } from './facts.ts';

const names = ['ana', 'bo', 'cleo'];

function runButton(name: string): BeatControl {
  const value = names.indexOf(name) + 1;
  return { is: 'button', label: `Run ${nameOf(name)}`, at: name, knob: 'run', value, disabledWhen: `${name}Busy` };
}

/** A freeze that the reader can't end. */
const stall = { is: 'fault', label: 'Freeze Ana', at: 'ana', fault: { type: 'pause', process: 'ana' } } as const;
const freeze = { ...stall, undo: 'Wake Ana' } as const;
const kill = { is: 'fault', label: 'Kill Ana', at: 'ana', fault: { type: 'kill', process: 'ana' } } as const;

const areIdle = ({ workers }: Facts): boolean => workers.every(({ state }) => state === 'idle');
const isBusy = ({ workers }: Facts, who: string): boolean =>
  workers.some(({ name, state }) => name === who && state !== 'idle');
const anaEditing = ({ workers: [ana] }: Facts, { nowMs }: BeatMoment): boolean =>
  ana!.state === 'editing' && nowMs - ana!.sinceMs >= 1100;
const longestWaiter = ({ workers }: Facts) => workers.toSorted((a, b) => b.longestWaitMs - a.longestWaitMs)[0]!;

function workers(size: number, protection: Protection) {
  const scenario = () => sharedReport(names.slice(0, size), protection);
  // With a lock, the reader arrives when everybody has connected.
  return protection === 'none' ? { scenario } : { scenario, startMs: 3600, chart: 'lock' };
}

const oneByOne = { restsWhen: 'needsPress', cast: { omits: ['recipe', 'sessions'] } } as const;

/** The reader finds Ana at work on her copy. With a lock, the first press comes 1 ms after `startMs`. */
const anaAlone = (atMs: number, pressMs = 3601) => ({ atMs, decisions: [`run=1@${pressMs}`] });
const allThree = { atMs: 6800, decisions: ['run=0@3601'] };

const anaOvertaken = { atMs: 17_300, decisions: [...allThree.decisions, 'pause:ana@7201'] };

export default definePrimer({
  id: 'how-locks-work',
  title: 'How locks work',
  question: 'How do workers on different machines take turns?',
  minutes: 7,
  path: 'Locks and sessions',
  poster: { beat: 'line', atMs: 9000 },
  seed: 1,
  knobs: { run: count('Worker to run (0: all)', 0, { min: 0, max: names.length }) },
  turns: {
    run: (nth) =>
      (nth === 0 ? names : names.slice(nth - 1, nth)).map((name) => ({
        to: `${name}/appender`,
        event: { type: 'run' },
      })),
  },
  sources: ['ZooKeeper recipes, “Locks”', 'Kleppmann, How to do distributed locking (2016)'],
  names: { report: 'The report' },
  cast: { omits: ['recipe'], scene: { isMirrored: true } },
  controls: {
    ...Object.fromEntries(names.map((name) => [name, runButton(name)])),
    all: {
      is: 'button',
      label: 'Run all three',
      short: 'Run all',
      at: 'bo',
      knob: 'run',
      value: 0,
      disabledWhen: 'allBusy',
    },
    killHolder: { ...kill, disabledWhen: 'anaNotEditing' },
    freezeHolder: { ...freeze, disabledWhen: 'anaNotEditing' },
    stallHolder: { ...stall, disabledWhen: 'anaNotEditing' },
    kill: { ...kill, undo: 'Restart Ana' },
    freeze: { ...freeze, disabledWhen: 'anaDead' },
  },
  watch,
  judge,
  code,
  drawing: holderDrawing,
  conditions: {
    ...Object.fromEntries(names.map((name) => [`${name}Busy`, (facts: Facts) => isBusy(facts, name)])),
    allBusy: (facts) => names.every((name) => isBusy(facts, name)),
    // The clock waits just before a save while somebody has yet to start, so that a race takes no quick fingers.
    needsPress: (facts) =>
      areIdle(facts) ||
      (facts.workers.some(({ state }) => state === 'editing') && facts.workers.some(({ runs }) => runs === 0)),
    done: (facts) => areIdle(facts) && facts.workers.every(({ saves }) => saves > 0),
    again: (facts) => areIdle(facts) && facts.workers[0]!.saves > 1,
    lost: ({ loss }) => loss !== undefined,
    contended: ({ hasOverlap }) => hasOverlap,
    anaEditing,
    anaNotEditing: (facts, moment) => !anaEditing(facts, moment),
    anaDead: (_, { isOn }) => isOn('kill'),
    anaSaved: ({ workers: [ana] }) => ana!.saves > 0,
    // Once her session has expired, it takes the next save to tell whether somebody else had a copy.
    anaSavedAlone: ({ workers: [ana, ...others], expiredMs }) =>
      ana!.saves > 0 && (expiredMs === undefined || others.some(({ saves }) => saves > 0)),
    movedOn: ({ expiredMs, workers }) => expiredMs !== undefined && workers.some(({ state }) => state === 'reading'),
    bothInside: ({ workers }) => workers.filter(({ state }) => state === 'editing' || state === 'saving').length > 1,
    // Just after another's save, while both believe that they hold the lock.
    overtaken: ({ workers: [ana], savedMs = 0 }, { nowMs }) =>
      nowMs > savedMs + 150 && ana!.state === 'editing' && savedMs > ana!.sinceMs,
    refused: ({ hasRefused = false }) => hasRefused,
  },
  numbers: {
    timeoutMs: () => timeoutMs,
    tookMs: ({ workers: [ana] }, { nowMs, ageMs }) => ana!.sinceMs - (nowMs - ageMs('ana')),
    culprit: ({ loss }) => nameOf(loss?.culprit ?? ''),
    victim: ({ loss }) => nameOf(loss?.victim ?? ''),
    saves: ({ workers }) => workers.reduce((sum, { saves }) => sum + saves, 0),
    lines: ({ lines }) => lines.length,
    order: ({ lines }) => [...new Set(lines.map(writerOf))].map(nameOf).join(', '),
    waiter: (facts) => nameOf(longestWaiter(facts).name),
    waitMs: (facts) => longestWaiter(facts).longestWaitMs,
    sinceKillMs: ({ expiredMs = 0 }, { nowMs, ageMs }) => expiredMs - (nowMs - ageMs('killHolder')),
    lateMs: ({ expiredMs = 0, savedMs = 0 }) => savedMs - expiredMs,
  },
  beats: {
    'one-worker': {
      ...workers(1, 'none'),
      ...oneByOne,
      title: 'One worker',
      controls: ['ana'],
      opening: anaAlone(4500, 1),
      showMe: { again: ['ana'] },
    },
    'two-workers': {
      ...workers(2, 'none'),
      ...oneByOne,
      title: 'Two workers, no lock',
      chart: 'appender',
      controls: ['ana', 'bo'],
      opening: anaAlone(1600, 1),
      holdsAtReply: true,
      showMe: { done: ['bo'] },
    },
    'save-only': {
      ...workers(2, 'save'),
      ...oneByOne,
      title: 'A lock around the save alone',
      // For most of her run, her lock has nothing to say.
      cast: { ...oneByOne.cast, speaker: 'appender' },
      foldsChart: true,
      controls: ['ana', 'bo'],
      opening: anaAlone(5600),
      showMe: { done: ['bo'] },
    },
    lock: {
      ...workers(2, 'lock'),
      ...oneByOne,
      title: 'Two workers and a lock',
      controls: ['ana', 'bo'],
      opening: anaAlone(6600),
      showMe: { done: ['bo'] },
    },
    line: {
      ...workers(3, 'lock'),
      ...oneByOne,
      title: 'Three workers in line',
      controls: names,
      opening: { atMs: 6600, decisions: ['run=2@3601'] },
      showMe: { done: ['cleo', { waitMs: 500 }, 'ana'] },
    },
    'dead-holder': {
      ...workers(3, 'lock'),
      title: 'The holder dies',
      foldsChart: true,
      controls: ['all', 'killHolder'],
      opening: allThree,
      waitsAfter: ['anaEditing'],
      showMe: { anaEditing: ['all'], movedOn: ['killHolder'] },
    },
    'both-believe': {
      ...workers(3, 'lock'),
      title: 'The holder only looks dead',
      foldsChart: true,
      controls: ['all', 'stallHolder'],
      opening: allThree,
      waitsAfter: ['anaEditing'],
      holdsAtReply: true,
      showMe: { anaEditing: ['all'], bothInside: ['stallHolder'] },
    },
    'frozen-holder': {
      ...workers(3, 'lock'),
      title: 'The holder freezes',
      foldsChart: true,
      controls: ['all', 'freezeHolder'],
      opening: anaOvertaken,
      waitsAfter: ['anaEditing', 'overtaken'],
      holdsAtReply: true,
      showMe: { anaEditing: ['all'], overtaken: ['freezeHolder'], lost: [{ release: 'freezeHolder' }] },
    },
    'free-play': {
      ...workers(3, 'versions'),
      title: 'A lock and a version check',
      foldsChart: true,
      controls: ['all', 'freeze', 'kill'],
      opening: anaOvertaken,
      waitsAfter: ['anaEditing', 'overtaken'],
      holdsAtReply: true,
      showMe: { anaEditing: ['all'], overtaken: ['freeze'], refused: [{ release: 'freeze' }] },
    },
  },
});
