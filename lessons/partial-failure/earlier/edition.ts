import { asker } from '../../../core/simulator/cast/calls.ts';
import { reached } from '../../../core/analysis/check/verdict.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { askerLane } from '../../../core/pictures/timeline/lanes/calls.ts';
import { quorumOf, type QuorumForm } from '../../../core/machines/quorum/quorum-of.ts';
import type { Fault } from '../../../core/simulator/scenario/faults.ts';
import type { Edition } from '../../kit/model.ts';
import { choice, ms } from '../../kit/knobs.ts';
import { edition } from '../../kit/lesson.ts';
import { matchesAnswer, servers, toldOfChange } from '../../kit/quorum/checks.ts';
import { serverLanes } from '../../kit/quorum/lanes.ts';

const fates = ['yes', 'no', 'answer lost', 'cut off'] as const;
type Fate = (typeof fates)[number];

const knobs = {
  first: choice('Server 1', fates),
  second: choice('Server 2', fates),
  third: { ...choice('Server 3', fates), value: fates.indexOf('no') },
  timeoutMs: ms('Ana’s program waits for', 1000, { min: 500, max: 5000, step: 100 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const fatesOf = ({ first, second, third }: Knobs): [string, Fate][] =>
  [first, second, third].map((fate, at) => [servers[at]!, fates[fate]!]);

/** When Ana's program asks for the change. */
const asksMs = 600;

/** Ana's program tells three servers to add one or, in the register form, to store a one. */
function changing(form: QuorumForm, quorum = 2) {
  const isRegister = form === 'register';
  return {
    cast: (knobs: Knobs): Actors => {
      const refuses = isRegister ? 'readOnly' : 'refuses';
      const nodes = fatesOf(knobs).map(([server, fate]) => {
        return [server, { reaction: fate === 'no' ? refuses : 'answers', answerMs: 200 }] as const;
      });
      const waits = { timeoutMs: knobs.timeoutMs, stragglerMs: 100, retryMs: 300 };
      const who = { coordinators: ['ana'], callers: ['ana/asker'], nodes: Object.fromEntries(nodes) };
      return {
        ...asker('ana', 'ana/quorum', { patienceMs: 60_000, payload: isRegister ? '1' : '+1' }),
        ...quorumOf(form, { ...who, quorum, waits }),
      };
    },
    faults: (knobs: Knobs): Fault[] =>
      fatesOf(knobs).flatMap(([server, fate]): Fault[] => {
        // Until Ana's program has given up.
        const toMs = asksMs + knobs.timeoutMs + 400;
        if (fate === 'cut off') return [{ type: 'partition', between: [server, 'ana'], fromMs: asksMs, toMs }];
        if (fate !== 'answer lost') return [];
        // A register gets two requests: a read, then the write.
        const lost = (): Fault => ({ type: 'cut', between: ['ana', server], fromMs: 0, toMs: 60_000 });
        return isRegister ? [lost(), lost()] : [lost()];
      }),
  };
}

const answerLost = { second: fates.indexOf('answer lost') };

/** The lesson as it was released: a change on three servers, which is rolled back. */
const released = edition({
  knobs,
  latencyMs: 100,
  ...changing('asWritten'),
  starts: { ana: asksMs },
  endMs: 8000,
  axisMs: 2400,
  lanes: [askerLane('ana', 'Ana', 'ana/asker'), ...serverLanes],
  remedies: {
    all: {
      title: 'All three must say yes',
      summary: 'Any server can block the change, and the undo is still a guess.',
      ...changing('asWritten', 3),
    },
    saga: {
      title: 'Undo by ID',
      summary: 'Each server must remember what it did, and what it undid.',
      ...changing('saga'),
    },
    register: {
      title: 'Finish the write',
      summary: 'Stores a value, not “add one”. Sometimes Ana hears “we don’t know”.',
      ...changing('register'),
    },
  },
  variants: {
    unheard: {
      title: 'An answer is lost',
      summary: 'The second server makes the change, and its answer never arrives.',
      knobs: answerLost,
    },
    'unheard-saga': {
      title: 'An answer is lost: undo by ID',
      summary: 'Every server that may have made the change is told to undo it.',
      knobs: answerLost,
      ...changing('saga'),
    },
    'unheard-register': {
      title: 'An answer is lost: finish the write',
      summary: 'Every server that hasn’t confirmed the write is told again.',
      knobs: answerLost,
      ...changing('register'),
    },
  },
  claims: {
    'told-wrong': {
      statement: 'What the servers end up with isn’t what Ana was told.',
      check: reached(matchesAnswer),
      of: ['as-written', 'unheard'],
    },
    'as-told': {
      statement: 'The servers end up with what Ana was told.',
      check: matchesAnswer,
      of: ['all', 'saga', 'register', 'unheard-saga', 'unheard-register'],
    },
  },
});

export const earlier: Edition = { ...released, outcome: [toldOfChange] };
