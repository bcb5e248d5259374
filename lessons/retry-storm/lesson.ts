import { reached } from '../../core/analysis/check/verdict.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { askerLane, calls, tries } from '../../core/pictures/timeline/lanes/calls.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Backoff } from '../../core/machines/retry/backoff.ts';
import { behindRetries, type Retries } from '../../core/simulator/cast/retries.ts';
import { amendLane } from '../kit/amend-lane.ts';
import { count, ms, seconds } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { hears, last, emits, type Match } from '../kit/story/events.ts';
import { code } from './code/index.ts';
import { load, slowness } from './lanes.ts';
import { numbers, tallyOf } from './numbers.ts';
import {
  answersAgain,
  callsForOne,
  costOfRecovery,
  noneForNobody,
  fewRepeats,
  luckyRecovery,
  questionsAnswered,
  storm,
  recoveryMs,
} from './checks.ts';

const knobs = {
  tries: count('Tries of each layer', 3, { min: 1, max: 4 }, 'tries'),
  patienceMs: ms('Ana waits for', 10_000, { min: 1000, max: 60_000, step: 1000 }),
  tryMs: ms('Library timeout', 1000, { min: 200, max: 5000, step: 100 }),
  perSecond: count('Everybody asks (0: only Ana)', 0, { min: 0, max: 3 }, 'questions a second'),
  stumbleFromMs: ms('The model gets slow after', 0, { min: 0, max: 30_000, step: 500 }),
  stumbleMs: ms('The model is slow for', 70_000, { min: 0, max: 70_000, step: 500 }),
};
type Knobs = Readonly<Record<keyof typeof knobs, number>>;

/** The model's response time, normally and while it's slow. */
const [serviceMs, slowMs] = [150, 2000];
/** How many calls may wait, if the model limits its queue. */
const waitingRoom = 5;
/** How long users keep asking. */
const forMs = 70_000;

/** Full jitter halves the average wait, so retries also come sooner. */
const random: Backoff = { kind: 'exponential', baseMs: 1000, factor: 2, windowCapMs: 8000, jitter: 'full' };
/** The primer's jitter. It waits as long on average as the layers do without it. */
const spread: Backoff = { ...random, jitter: { times: [0, 2] } };
const quick: Backoff = { kind: 'exponential', baseMs: 100, factor: 2 };

/** @param triesOf how often each layer tries; the knob's value by default. */
const asking =
  (retries: Partial<Retries> = {}, triesOf: (tries: number) => Retries['tries'] = (tries) => [tries, tries, tries]) =>
  ({ tries, tryMs, ...knobs }: Knobs): Actors =>
    behindRetries({ ...knobs, forMs, serviceMs }, { tries: triesOf(tries), tryMs, ...retries });

const onlyTheLibrary = (tries: number) => [1, 1, tries] as const;
/** A coding agent, whose user waits longer than all its retries take. */
const agent = { patienceMs: 60_000, tryMs: 200 };

/** The model slows down briefly under a steady load. */
const crowd = { perSecond: 2, stumbleFromMs: 10_000, stumbleMs: 8000 };
const getsUp = answersAgain('users/client', 'the-model', recoveryMs);

/** The first record that matches, from the end of the slowdown on. */
function onceFast(matches: Match): { find: (trace: Trace) => TraceRecord | undefined } {
  return { find: ({ records }) => records.slice(records.findLastIndex(hears('the-model', 'slow'))).find(matches) };
}

const queueDrains = onceFast(
  (record) => record.kind === 'step' && record.actor === 'the-model' && record.to === 'free',
);

export default lesson({
  id: 'retry-storm',
  title: 'Retry storm',
  topic: 'Retry storms',
  question: 'The model is briefly slow. When does the app recover?',
  path: 'Overload',
  minutes: 12,
  code,
  knobs,
  cast: asking(),
  starts: { ana: 1000 },
  script: ({ stumbleFromMs, stumbleMs }) => [
    { atMs: stumbleFromMs, to: 'the-model', event: { type: 'slow', serviceMs: slowMs } },
    { atMs: stumbleFromMs + stumbleMs, to: 'the-model', event: { type: 'slow', serviceMs } },
  ],
  endMs: forMs,
  latencyMs: null,
  scene: { drawing: { name: 'cascade' } },
  timedFaults: {
    slowdown: {
      label: 'The model is slow',
      apply: ({ fromMs, forMs }) => ({ knobs: { stumbleFromMs: fromMs, stumbleMs: forMs } }),
    },
  },
  events: {
    'model-slows': hears('the-model', 'slow'),
    'model-is-fast-again': last(hears('the-model', 'slow')),
    'next-answer': onceFast(hears('the-model', 'worked')),
    'queue-drains': queueDrains,
    'app-gives-up': emits('app', 'settled'),
  },
  conditions: {
    'none-fail': (trace) => tallyOf(trace).failed === 0,
    /** It is shorter than a full queue takes to drain. */
    'short-timeout': ({ header }) => header.knobs['tryMs']! < waitingRoom * serviceMs,
    /** The last call in a full queue can time out, since it has to be served too. */
    'tight-timeout': ({ header }) => header.knobs['tryMs']! < (waitingRoom + 1) * serviceMs,
  },
  numbers,
  axisMs: forMs,
  lanes: [
    askerLane('ana', 'Ana', 'ana/asker'),
    tries('app', 'The app', 'ana/asker'),
    tries('framework', 'The framework', 'ana/asker'),
    tries('library', 'The library', 'ana/asker'),
    slowness,
    load(serviceMs),
    calls('questions', 'The questions', 'users/client'),
  ],
  storyLanes: [
    tries('library', 'The library', 'ana/asker'),
    slowness,
    // On a phone, a label on the capacity's line would hide the overload.
    amendLane(load(serviceMs), ({ limit }) => ({ limit: { ...limit!, label: '' } })),
  ],
  remedies: {
    spread: {
      title: 'Jitter, with the same average wait',
      summary: 'Some users wait longer.',
      knobs: crowd,
      cast: asking({ backoff: spread }),
    },
    bounded: {
      title: 'A short queue at the model',
      summary: 'The server has to be yours, and it refuses bursts.',
      knobs: crowd,
      cast: asking({ waitingRoom }),
    },
    budget: {
      title: 'A retry budget in the library',
      summary: 'Some errors are no longer retried.',
      knobs: crowd,
      cast: asking({ hasBudget: true }),
    },
    both: {
      title: 'One layer, with a budget',
      summary: 'In a long outage, most users get only one try.',
      knobs: crowd,
      cast: asking({ hasBudget: true }, onlyTheLibrary),
    },
    one: {
      title: 'Only one layer retries',
      summary: 'A short hiccup reaches the user sooner.',
      knobs: crowd,
      cast: asking({}, onlyTheLibrary),
    },
  },
  variants: {
    crowd: { title: 'Three layers retry', summary: 'Everybody asks, and the model is slow for a while.', knobs: crowd },
    random: {
      title: 'Back off, with jitter',
      summary: 'Full jitter halves the average wait, so the queue grows faster.',
      knobs: crowd,
      cast: asking({ backoff: random }),
    },
    cancel: {
      title: 'Cancel when Ana leaves',
      summary: 'Every layer has to pass the cancellation on.',
      knobs: crowd,
      cast: asking({ cancels: true }),
    },
    told: {
      title: 'The layers are told',
      summary: 'When Ana leaves, her call is cancelled, all the way down.',
      cast: asking({ cancels: true }),
    },
    agent: {
      title: 'Three, three and five tries',
      titleKnobs: ['tries'],
      summary: 'The layers of a coding agent.',
      knobs: agent,
      cast: asking({ backoff: quick }, (tries) => [tries, tries, 5]),
      axisMs: 30_000,
    },
    'agent-mended': {
      title: 'The middle layer tries once',
      summary: 'The same agent, since May 2026.',
      knobs: agent,
      cast: asking({ backoff: quick }, (tries) => [tries, 1, 5]),
      axisMs: 30_000,
    },
  },
  danger: { stumbleMs: [500, 19_000, 'low'], stumbleFromMs: [10_000, 10_000], perSecond: [2, 2] },
  outcomes: { well: 'recovered', late: 'slow', harm: 'still down' },
  calm: { stumbleMs: 0, perSecond: 2, stumbleFromMs: 10_000 },
  onlookers: ['ana', 'users'],
  text: {
    knobs: crowd,
    write: ({
      perSecond,
      tries,
      tryMs,
      stumbleFromMs,
      stumbleMs,
    }) => `web calls the app ${perSecond || crowd.perSecond} times a second at random
the app calls the framework, tries ${tries} times
the framework calls the library, tries ${tries} times
the library calls the model, gives up after ${seconds(tryMs)}, tries ${tries} times
the model serves 1 call at a time, queues the rest, takes ${serviceMs} ms
${seconds(stumbleFromMs)}: the model takes ${seconds(slowMs)} for ${seconds(stumbleMs)}
network delay 0 ms
expect the model never recovers`,
    ranges: { perSecond: [1, 3], stumbleMs: [500, 20_000] },
  },
  outcome: [storm, luckyRecovery, costOfRecovery],
  goal: 'gets-up',
  work: questionsAnswered,
  claims: {
    multiply: {
      statement: 'Three layers with three tries each make 27 calls for one question.',
      check: callsForOne('the-model', 27),
    },
    'forty-five': {
      statement: 'Three, three and five tries make 45 calls for one question.',
      check: callsForOne('the-model', 45),
      of: ['agent'],
    },
    fifteen: {
      statement: 'Without the middle layer they make 15.',
      check: callsForOne('the-model', 15),
      of: ['agent-mended'],
    },
    three: {
      statement: 'If only the library tries again, one question makes three calls.',
      check: callsForOne('the-model', 3),
      of: ['one'],
    },
    'few-again': {
      statement: 'Of all calls that the library makes, at most one in ten repeats another.',
      check: fewRepeats,
      of: ['budget'],
    },
    'for-nobody': {
      statement: 'The model is called for somebody who has left.',
      check: reached(noneForNobody('the-model', 'ana/asker')),
    },
    'none-for-nobody': {
      statement: 'No call is made for somebody who has left.',
      check: noneForNobody('the-model', 'ana/asker'),
      of: ['told'],
    },
    'stays-down': {
      statement: 'Half a minute after the model is well, most questions still get no answer.',
      check: reached(getsUp),
      of: ['crowd', 'random', 'spread', 'cancel'],
    },
    'gets-up': {
      statement: 'Half a minute after the model is well, at least half of the questions are answered again.',
      check: getsUp,
      of: ['both', 'bounded'],
    },
  },
  sources: [
    'When LLM Failures Weren’t About Load, But Timing (DEV Community)',
    'Bronson et al., Metastable Failures in Distributed Systems (2021)',
    'Google SRE Book, “Addressing Cascading Failures”',
    'code_puppy pull request #317: three layers of retries (2026)',
  ],
});
