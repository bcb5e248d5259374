/** A reader is asked to fix the bug that the story showed, so the starting code must have that bug. */
import { expect, test } from 'vitest';
import { chargedAgain } from '../../../core/analysis/check/charged-once.ts';
import { foundInTheEnd } from '../../../core/analysis/check/found-in-the-end.ts';
import { writesInOrder } from '../../../core/analysis/check/writes-in-order.ts';
import { beliefsApart } from '../../../core/analysis/check/mutual-exclusion.ts';
import { expiriesOf } from '../../../core/analysis/facts/sessions.ts';
import { effectsIn, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { znodesOf } from '../../../core/analysis/facts/znodes.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { parseDecision, type Decision } from '../../../core/simulator/scenario/decision.ts';
import { cueStrike } from '../../../core/analysis/search/strikes.ts';
import { textOf } from '../../../core/trace/fields.ts';
import type { ProgramSource, Trace } from '../../../core/trace/record.ts';
import { exercises } from '../../exercises.ts';
import { lessons } from '../../index.ts';
import { shownSource } from '../fixtures/listings/shown-source.ts';
import { choicesOf, play } from '../run.ts';
import { calmPlan, loadProgram, playExercise } from './play.ts';

interface Bug {
  /** The story's kind of fault. */
  faults: (string | Decision)[];
  /** Reads the story's trace and the code's alike. */
  shows(trace: Trace): boolean;
}

const hasExpired = (trace: Trace, name: string) => expiriesOf(trace).some(({ who }) => who === name);
const effectsOf = (trace: Trace, actor: string | undefined, ...types: string[]) =>
  effectsIn(stepsOf(trace, actor), ...types).map(({ effect }) => effect);

/** The story's job records its bills itself; everyone else goes to the bank. */
function chargesAgain(trace: Trace): boolean {
  const charges = effectsOf(trace, undefined, 'charged', 'did').map(({ payload, item }) => payload ?? item);
  return new Set(charges).size < charges.length;
}

const bugs: Record<string, Bug> = {
  'build-a-lock-1': {
    faults: ['kill:ana@1200'],
    shows: (trace) =>
      hasExpired(trace, 'ana') && effectsOf(trace, 'bo/session', 'replied').at(-1)?.['error'] === 'NodeExists',
  },
  registration: {
    faults: ['kill:ana@6000-9000'],
    shows: (trace) =>
      foundInTheEnd(trace).verdict === 'broken' &&
      effectsOf(trace, 'ana/session', 'replied').at(-1)?.['error'] === 'NodeExists',
  },
  'lost-watch': {
    faults: ['partition:ana,server-1@6000-26000', cueStrike('price', 30, 40_000).decision],
    shows(trace) {
      const changedMs = Math.max(...znodesOf(trace).flatMap((znode) => znode.changedMs));
      const session = stepsOf(trace, 'ana/session');
      const hasHeard = effectsIn(session, 'notified', 'replied').some(({ atMs }) => atMs > changedMs);
      return hasExpired(trace, 'ana') && session.at(-1)!.to.startsWith('connected') && !hasHeard;
    },
  },
  'two-holders': {
    faults: ['pause:ana@2000-22000'],
    shows: (trace) => hasExpired(trace, 'ana') && writesInOrder(trace).verdict === 'broken',
  },
  'runs-twice': {
    faults: [],
    shows: (trace) => beliefsApart('lock')(trace).verdict === 'holds' && chargesAgain(trace),
  },
  'orphan-lock': {
    faults: ['lose:bo,server-1@6000-6400'],
    shows(trace) {
      const [first, next] = znodesOf(trace).filter(({ owner, deletedMs }) => owner && deletedMs === Infinity);
      return first?.owner === 'bo' && next?.owner === 'cleo';
    },
  },
  'timing-not-load': {
    faults: [],
    shows: (trace) => effectsOf(trace, 'model', 'post').some(({ message }) => textOf(message, 'type') === 'throttled'),
  },
  'did-it-happen': {
    faults: [{ type: 'delay', message: 'bank>the-shop:answered:1', byMs: 3000 }],
    shows: chargesAgain,
  },
  idempotency: { faults: [], shows: (trace) => chargedAgain('bank/charges')(trace).measured === 3 },
};

test.each(Object.entries(bugs))(
  '%s: the start and the story’s listing have its bug, and the solution doesn’t',
  async (id, bug) => {
    const lesson = lessons.find((candidate) => candidate.id === id.replace(/-\d$/, ''))!;
    const exercise = exercises.find((candidate) => candidate.id === id)!;
    const decisions = bug.faults.map((fault) => (typeof fault === 'string' ? parseDecision(fault) : fault));
    async function outcomeOf(source: ProgramSource) {
      const program = loadProgram(await openNodeSandbox(), exercise, source);
      const { trace, failure } = playExercise(program, { ...calmPlan(exercise), decisions });
      return { hasBug: bug.shows(trace), fails: failure !== undefined };
    }

    expect(bug.shows(play(lesson, choicesOf(lesson, lesson.variants[0]!)))).toBe(true);
    expect(await outcomeOf(exercise.start)).toEqual({ hasBug: true, fails: true });
    expect(await outcomeOf(shownSource(lesson, 'as-written'))).toEqual({ hasBug: true, fails: true });
    expect(await outcomeOf(exercise.edits.find(({ holds }) => holds)!.source)).toEqual({ hasBug: false, fails: false });
  },
);
