import { asker } from '../../core/cast/calls.ts';
import { reached } from '../../core/check/verdict.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { quorumOf, type QuorumForm } from '../../core/machines/quorum/quorum-of.ts';
import type { Fault } from '../../core/scenario/faults.ts';
import { choice, ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { emits, hears, last, type Match } from '../kit/story/events.ts';
import { isSaved, servers } from '../kit/quorum/checks.ts';
import { answer, serverLanes } from '../kit/quorum/lanes.ts';
import { toldOfWrite, toldTheTruth } from './checks.ts';

const fates = ['confirms', 'OK lost', 'refuses'] as const;
const [confirms, okLost, refuses] = [0, 1, 2];

const knobs = {
  first: choice('Server 1', fates),
  second: { ...choice('Server 2', fates), value: okLost },
  third: { ...choice('Server 3', fates), value: okLost },
  timeoutMs: ms('The write waits for', 1000, { min: 500, max: 5000, step: 100 }),
};
type Knobs = Readonly<Record<keyof typeof knobs | 'latencyMs', number>>;

const fateOf = ({ first, second, third }: Knobs, server: string) => [first, second, third][servers.indexOf(server)];
const writesAtMs = 200;

/** Ana raises a price from 0 to 20. A saga can only undo additions, so it adds 20. */
const writing =
  (form: QuorumForm, quorum = 2) =>
  (knobs: Knobs): Actors => {
    const refusal = form === 'register' ? 'readOnly' : 'refuses';
    const nodes = servers.map((server) => {
      const reaction = fateOf(knobs, server) === refuses ? refusal : 'answers';
      return [server, { reaction, answerMs: 2 * knobs.latencyMs }] as const;
    });
    const waits = { timeoutMs: knobs.timeoutMs, retryMs: 400 };
    return {
      ...asker('ana', 'ana/quorum', { patienceMs: 60_000, payload: form === 'saga' ? '+20' : '20' }),
      ...quorumOf(form, {
        coordinators: ['ana'],
        callers: ['ana/asker'],
        nodes: Object.fromEntries(nodes),
        quorum,
        waits,
      }),
    };
  };

/** The loss begins after the slowest first message has arrived, so a register loses the OK to its write, and not its read. */
function lostOks(knobs: Knobs): Fault[] {
  const fromMs = writesAtMs + 1.5 * knobs.latencyMs;
  const silent = servers.filter((server) => fateOf(knobs, server) === okLost);
  return silent.map((server) => ({ type: 'cut', between: ['ana', server], fromMs, toMs: 60_000 }));
}

const stores =
  (value: string): Match =>
  (record) =>
    record.kind === 'step' && record.effects.some((effect) => effect.type === 'has' && effect['value'] === value);

export default lesson({
  id: 'quorum-write',
  title: 'Quorum write',
  topic: 'Quorums',
  question: 'The write failed, and was rolled back. Is it gone?',
  path: 'Agreement and time',
  vantage: 'omniscient',
  minutes: 4,
  knobs,
  latencyMs: 100,
  cast: writing('asWritten'),
  faults: lostOks,
  starts: { ana: writesAtMs },
  endMs: 8000,
  axisMs: 2500,
  events: {
    written: last(stores('20')),
    'rolled-back': last(stores('0')),
    'ana-hears': hears('ana/asker', 'settled'),
    repaired: emits('ana/quorum', 'repaired'),
  },
  lanes: [answer(toldTheTruth), ...serverLanes],
  remedies: {
    all: {
      title: 'Require all three OKs',
      summary: 'Any one server can block every write.',
      cast: writing('asWritten', 3),
    },
    saga: {
      title: 'Roll back the silent servers, too',
      summary: 'A reader may see a value that then vanishes.',
      cast: writing('saga'),
    },
    corrected: {
      title: 'Say “unknown”, and finish the write',
      summary: 'One more round trip, and callers must handle a third answer.',
      cast: writing('register'),
    },
  },
  danger: { second: [confirms, refuses], third: [confirms, okLost], first: [confirms, okLost] },
  calm: { second: confirms, third: confirms },
  outcome: [toldOfWrite],
  goal: 'as-told',
  inTime: isSaved,
  outcomes: { well: 'saved', late: 'rolled back', harm: 'wrong answer' },
  claims: {
    'told-wrong': {
      statement: 'Ana hears “failed”, while a majority has her write, or a server keeps it.',
      check: reached(toldTheTruth),
      of: ['as-written', 'all', 'saga'],
    },
    'as-told': {
      statement: 'The servers agree with what Ana is told.',
      check: toldTheTruth,
      of: ['corrected'],
    },
  },
  sources: [
    'Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems (1995)',
    'Distributed Systems: Hard Lessons from Production',
  ],
});
