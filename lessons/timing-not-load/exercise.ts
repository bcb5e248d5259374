import { model } from '../../core/simulator/cast/zookeeper.ts';
import { actsOf, hasLeft } from '../../core/analysis/facts/programs.ts';
import { effectsIn, endMsOf, stepsOf } from '../../core/analysis/facts/steps.ts';
import { killsOf, strikeWith } from '../../core/analysis/search/strikes.ts';
import { counted } from '../../core/text/count.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { textOf } from '../../core/trace/fields.ts';
import { singly, type Exercise, type ExerciseScene, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, unfinished } from '../kit/exercise/failures.ts';
import { modelLanes, slotsInUse } from './exercise-lanes.ts';
import { refusals } from './story-lanes.ts';

interface ModelScene extends ExerciseScene {
  serviceMs: number;
  /** How long calls take after the first ones. */
  laterMs?: number;
}

const slots = 5;
const code = 'await model.call();';
const starts = Object.fromEntries(Array.from({ length: 50 }, (_, index) => [`caller-${index + 1}`, 200]));
const usual = { starts, serviceMs: 1000, dueMs: 15_500 };

export const timingNotLoadExercise: Exercise<ModelScene> = {
  id: 'timing-not-load',
  goal: 'Fifty callers share five slots, and some may die. Nobody is refused, and it takes at most 50% longer than the model needs: 15 s for calls of 1 s.',
  brief: 'No refusals and little waiting, even if callers die.',
  staging: {
    speed: 1.5,
    stripLanes: () => [refusals, slotsInUse(slots)],
    proofMs: lastRefusalMs,
  },
  titles: { code: 'What each of the fifty callers runs' },
  start: { code },
  calls: [
    ['await model.call()', 'is refused if five calls are in progress: it throws Throttled'],
    ['await zk.lock(path)', 'lets in one process at a time'],
    ['await zk.semaphore(path, n)', 'lets in n processes at a time'],
    ['await lock.release()', 'gives back a lock or a permit'],
    ['await sleep(ms)', 'waits'],
  ],
  edits: [
    {
      label: 'Wait a random time',
      source: { code: `await sleep(Math.random() * 14000);\n${code}` },
      why: 'Jitter spreads the calls on average, but random times still bunch up.',
    },
    {
      label: 'Take one of five permits',
      source: {
        code: `const permit =\n  await zk.semaphore('/model', 5);\ntry {\n  ${code}\n} finally {\n  await permit.release();\n}`,
      },
      why: 'A semaphore counts the calls in progress across all processes, however long each one takes. In this run, all five holders die.',
      holds: true,
    },
    {
      label: 'Let in five a second',
      source: { code: `const lock = await zk.lock('/model');\nawait sleep(200);\nawait lock.release();\n${code}` },
      why: 'That’s a better rate limit, and it works while a call takes 1 s. Slower calls pile up at the same rate.',
    },
  ],
  hints: [
    'The model limits calls in progress, not calls a second. And the callers share no memory.',
    'You need a lock that five can hold at once.',
    "Take zk.semaphore('/model', 5) before the call, and release it in a finally block.",
  ],
  notTried: 'freezes, lost connections, or other users of the model',
  scenes: {
    usual,
    slow: { summary: 'Today a call takes 3 s.', starts, serviceMs: 3000, dueMs: 45_500 },
    'slow-start': { summary: 'The first calls take 30 s.', starts, serviceMs: 30_000, laterMs: 1000, dueMs: 58_500 },
  },
  graceMs: 13_000,
  settings: () => ({ zk: {}, services: ['model', 'rateLimit', 'semaphoreOfThisProcess'] }),
  surroundings: ({ serviceMs, laterMs }) => ({
    actors: model({ limit: slots, serviceMs }),
    script: laterMs === undefined ? [] : [{ atMs: 2000, to: 'model', event: { type: 'slow', serviceMs: laterMs } }],
  }),
  lanes: () => modelLanes(slots),
  attacks({ trace, scene }) {
    const first = actsOf(trace, 'post').slice(0, slots);
    if (scene !== usual || !first[0]) return [];
    const allDie = first.map(({ who, atMs }) =>
      strikeWith({ type: 'kill', process: who, fromMs: Math.round(atMs) + 500 }),
    );
    return [allDie, ...singly(killsOf(trace, first[0].who).slice(0, 4))];
  },
  judge({ trace, people }) {
    const answers = effectsIn(stepsOf(trace, 'model'), 'post');
    const throttled = answers.filter(({ effect }) => textOf(effect['message'], 'type') === 'throttled');
    if (throttled[0]) {
      const id = textOf(throttled[0].effect['message'], 'call');
      const call = actsOf(trace, 'post').find(({ message }) => message['call'] === id);
      const text = `The model refuses ${counted(throttled.length, 'calls')} in all.`;
      return { ...failure('broken', text, call, 'refused'), kind: 'failed-call', atMs: throttled[0].atMs };
    }
    const served = new Set(answers.map(({ effect }) => effect['to']));
    const waiting = people.filter((name) => !served.has(`${name}/caller`) && !hasLeft(trace, name));
    const consequence = `leaving ${counted(waiting.length, 'callers')} without an answer after ${formatDuration(endMsOf(trace))}`;
    return waiting[0] === undefined ? undefined : unfinished(trace, waiting[0], consequence);
  },
};

/** @returns when the last refusal reaches its caller. */
function lastRefusalMs({ trace }: SceneRun): number | undefined {
  return stepsOf(trace, 'caller').findLast(({ event }) => event.type === 'throttled')?.atMs;
}
