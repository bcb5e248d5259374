import { asker } from '../../../core/cast/calls.ts';
import { harmAt, neverHappens } from '../../../core/check/harm.ts';
import { stepsOf, effectsIn } from '../../../core/facts/steps.ts';
import { reached } from '../../../core/check/verdict.ts';
import type { Arrow, Span } from '../../../core/frame/figure/figure.ts';
import type { LaneOf } from '../../../core/frame/figure/run.ts';
import { during, ground, inTurn, type Look } from '../../../core/frame/figure/spans.ts';
import { fieldOf, textOf } from '../../../core/trace/fields.ts';
import type { Actors } from '../../../core/kernel/actor.ts';
import { askerLane } from '../../../core/lanes/calls.ts';
import { arrowsOf, type Message } from '../../../core/lanes/messages.ts';
import { quorumOf, type QuorumForm } from '../../../core/machines/quorum/quorum-of.ts';
import type { Fault } from '../../../core/scenario/faults.ts';
import type { Edition } from '../../kit/model.ts';
import { choice, ms } from '../../kit/knobs.ts';
import { edition } from '../../kit/lesson.ts';
import { at, topic, recordOf } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { asTold } from './checks.ts';

const fates = ['yes', 'no', 'answer lost', 'cut off'] as const;
type Fate = (typeof fates)[number];

const knobs = {
  first: choice('Server 1', fates),
  second: choice('Server 2', fates),
  third: { ...choice('Server 3', fates), value: fates.indexOf('no') },
  timeoutMs: ms('Ana’s program waits for', 1000, { min: 500, max: 5000, step: 100 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

const servers = ['server-1', 'server-2', 'server-3'];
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

const matchesAnswer = asTold('ana/asker', servers);
const answerLost = { second: fates.indexOf('answer lost') };

/** For a change on three servers. */
const toldOfChange: OutcomeReader = (trace) => {
  const goal = matchesAnswer(trace);
  const note = topic('told', 'Ana is told');
  const settled = stepsOf(trace, 'ana/asker').find(({ event }) => event.type === 'settled');
  const unheard = 'Ana never hears how it ended.';
  if (!settled && goal.verdict === 'broken') return [note.harm([neverHappens(trace, 'ana', unheard)], 'nothing')];
  if (!settled) return [note('open', 'nothing', unheard)];
  const { type, error } = settled.event['outcome'] as { type: string; error?: string };
  const word = type === 'succeeded' ? 'it worked' : error === 'unknown' ? 'the result is unknown' : 'it failed';
  const heard = note('plain', `${word}, ${at(settled.atMs)}`, undefined, settled.atMs);
  if (goal.measured === undefined) return [heard];
  const servers = topic('servers', 'Servers with the change');
  const { measured: count } = goal;
  const have = `${['no server', 'one server', 'two servers'][count] ?? 'all three'} ${count > 1 ? 'have' : 'has'} the change`;
  const answer = count === 0 ? 'none' : String(count);
  if (goal.verdict === 'holds') return [heard, servers('well', answer, [`Ana is told ${word}`, `and ${have}.`])];
  const record = recordOf(trace, goal)!;
  if (goal.records?.[0] === settled.seq)
    return [
      heard,
      servers.harm([harmAt(settled, 'misled', `${have}.`)], answer, [`Ana is told ${word}`, `but ${have}.`]),
    ];
  const undone = topic('undone', 'Undo of a change that was never made');
  const [what, when] = ['A server undoes a change it never made', at(record.atMs)];
  const harm = harmAt(record, 'broken-rule', `${what}.`);
  return [undone.harm([harm], `yes, ${when}`, [what, `${when}.`]), heard, servers('plain', answer)];
};

/** The lesson as it was released: a change on three servers, which is rolled back. */
const released = edition({
  knobs,
  latencyMs: 100,
  ...changing('asWritten'),
  starts: { ana: asksMs },
  endMs: 8000,
  axisMs: 2400,
  lanes: [askerLane('ana', 'Ana', 'ana/asker'), ...servers.map((server, at) => counter(server, `Server ${at + 1}`))],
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

/**
 * What one server has: a counter that a change takes from 0 to 1, with what it is asked and answers. It does harm below 0, and
 * when it keeps a change of which Ana was told that it failed.
 *
 * @param id the server's address, which is also the lane's id.
 */
function counter(id: string, name: string): LaneOf {
  return (run) => {
    const values = effectsIn(stepsOf(run.trace, id), 'has');
    const changes = values.map(({ atMs, effect }) => {
      return { atMs, ...has(String(effect['value']).replace('-', '−')) };
    });
    const spans = inTurn([{ atMs: 0, ...has('0') }, ...changes]);
    const failed = stepsOf(run.trace, 'ana/asker').find(({ event }) => isFailure(event['outcome']));
    const wrong = failed ? [{ fromMs: failed.atMs, toMs: Infinity }] : [];
    const isKept = ({ toMs }: Span) => toMs === Infinity && Number(values.at(-1)?.effect['value'] ?? 0) !== 0;
    return {
      id,
      name,
      spans: during(
        spans,
        wrong,
        (span) => isKept(span) && { tone: 'harm', label: `stays at ${span.label}`, short: span.label },
      ),
      arrows: arrowsOf(run, id, lookOf),
    };
  };
}

function has(value: string): Look {
  return ground(value === '0' ? 'done' : value.startsWith('−') ? 'harm' : 'holds', value);
}

/** A definite failure, as opposed to an unknown result. */
function isFailure(outcome: unknown): boolean {
  return textOf(outcome, 'type') === 'failed' && textOf(outcome, 'error') !== 'unknown';
}

const requests = ['apply', 'perform', 'store', 'rollback', 'undo'];
const answers = ['applied', 'performed', 'stored', 'undone'];

/** Styles requests to a server and their confirmations. A refusal is marked at the end of the request's arrow. */
function lookOf({ sent, arrivedMs, heard }: Message): Partial<Arrow> | undefined {
  const { type } = sent.message;
  if (![...requests, ...answers].includes(type)) return undefined;
  if (arrivedMs === null) return answers.includes(type) ? { label: 'OK lost', short: 'lost' } : { label: 'lost' };
  const said = heard?.effects.map((effect) => textOf(fieldOf(effect, 'message'), 'type') ?? '') ?? [];
  if (said.includes('refused') || said.includes('failed')) return { refused: true, label: 'refused' };
  return ['rollback', 'undo'].includes(type) ? { label: 'undo' } : {};
}
