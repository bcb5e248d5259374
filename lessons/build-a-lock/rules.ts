/** The runs and the judge that the three exercises share. Each level adds rules to those before it. */

import { actsOf, hasLeft, jobsOf, placeAt } from '../../core/analysis/facts/programs.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Attack, GoalFailure, RunPlan } from '../../core/analysis/search/opponent.ts';
import {
  cueStrike,
  durationOf,
  freezesOf,
  killsOf,
  strikeWith,
  waitsOf,
  type Strike,
} from '../../core/analysis/search/strikes.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { nameOf } from '../../core/text/names.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import {
  singly,
  type Exercise,
  type ExerciseScene,
  type ExerciseTask,
  type SceneRun,
} from '../kit/exercise/exercise.ts';
import { failure, overlappingJobs, polling, unfinished } from '../kit/exercise/failures.ts';
import { createRequest, preparedZnodes } from '../kit/exercise/surroundings.ts';

/** 1: one at a time, though somebody dies. 2: no polling. 3: no herd, though somebody gives up. */
type Level = 1 | 2 | 3;

export interface LockScene extends ExerciseScene {
  /** How long Ana's work takes, if longer than the others'. */
  longMs?: number;
  /** Who gets a fault at every place in their code. */
  targets?: readonly string[];
  /** How many znodes `/locks` has had before, so that sequence numbers pass 10. */
  earlierZnodes?: number;
}

/** How long nobody may work: in a whole run at level 1, and after each fault from then on. */
const maxUnusedMs = (level: Level): number => (level === 1 ? 45_000 : 30_000);

const two = { ana: 200, bo: 500 };
const three = { ...two, cleo: 800 };
const six = { ana: 200, bo: 200, cleo: 200, dan: 200, eva: 200, finn: 200 };

/** @param slackMs extra time for code that polls. */
function scenesWith(slackMs: number): Record<string, LockScene> {
  return {
    three: { starts: three, dueMs: 25_000 + slackMs, targets: ['bo'] },
    // A third process would wake up a waiter who has missed an event.
    two: { summary: 'Only Ana and Bo want the lock.', starts: two, dueMs: 25_000 + slackMs, targets: ['ana', 'bo'] },
    six: { summary: 'Six workers start at once.', starts: six, dueMs: 50_000 + slackMs },
    five: {
      summary: 'Five workers want the lock, and Ana’s job takes 20 s.',
      starts: { ...three, dan: 1100, eva: 1400 },
      dueMs: 55_000 + slackMs,
      longMs: 20_000,
      earlierZnodes: 7,
    },
    'long-job': { summary: 'Ana’s job takes five minutes.', starts: two, dueMs: 325_000 + slackMs, longMs: 300_000 },
  };
}

const createAndDelete = [createRequest('/locks/old'), { op: 'delete', path: '/locks/old', version: -1 } as const];

export function lockRules(level: Level): Omit<Exercise<LockScene>, keyof ExerciseTask> {
  return {
    scenes: scenesWith(level === 1 ? 30_000 : 0),
    graceMs: 15_000,
    // Three jobs may follow the longest wait that the goal allows.
    recoveryMs: maxUnusedMs(level) + 6000,
    cues: {
      givesUp: {
        events: (place, people) => [{ to: `${people[place]!}/caller`, event: { type: 'giveUp' } }],
        describe: (place, people) => `${nameOf(people[place]!)} gives up`,
        counts: 'early exits',
      },
    },
    settings: ({ longMs = 2000 }, name) => ({
      zk: { without: ['lock', 'readLock', 'semaphore', 'lead', 'register'] },
      services: ['work', 'tryCreate', 'nextChange', 'gone', 'first', 'ahead'],
      workMs: name === 'ana' ? longMs : 2000,
    }),
    surroundings: ({ earlierZnodes = 0 }, servers) =>
      preparedZnodes(
        [createRequest('/locks'), ...Array.from({ length: earlierZnodes }, () => createAndDelete).flat()],
        servers,
      ),
    attacks: (calm) => [...deathsAndFreezes(calm), ...(level === 3 ? departures(calm) : [])],
    // Two waiters find the holder dead, and one of them is slow to act on it.
    followUps: ({ trace, plan }, first) =>
      plan.scene === 'three' && first.atMs === holderDies(trace)[0]?.atMs
        ? ['bo', 'cleo']
            .flatMap((who) => freezesOf(trace, who, [1500]))
            .filter(({ atMs, isInTurn }) => isInTurn && atMs > first.atMs)
        : [],
    judge({ trace, plan, people }) {
      const isTimed = level > 1 && plan.decisions.length === 0;
      const harm = overlappingJobs(trace) ?? (isTimed ? pollsDuringFirstJob(trace) : undefined);
      if (harm) return harm;
      const finished = jobsOf(trace).filter(({ isFinished }) => isFinished);
      const idle = people.find((name) => !hasLeft(trace, name) && !finished.some(({ who }) => who === name));
      if (idle !== undefined) return unfinished(trace, idle, 'and never does the job');
      return isTimed ? badHandover(trace, level) : unusedTooLong(trace, plan, level);
    },
  };
}

function holderDies(trace: Trace): Strike[] {
  const [first] = actsOf(trace, 'beganWork');
  return first ? [strikeWith({ type: 'kill', process: first.who, fromMs: Math.round(first.atMs) + 1000 })] : [];
}

/** No freeze is long enough to end a session: no lock survives that, which is the lesson two-holders. */
function deathsAndFreezes({ trace, plan, scene: { targets = [] } }: SceneRun<LockScene>): Attack[] {
  const everywhere = targets.flatMap((who) => [...killsOf(trace, who), ...freezesOf(trace, who, [2500, 700])]);
  return singly([...(plan.scene === 'three' ? holderDies(trace) : []), ...everywhere]);
}

function departures({ trace, plan, people, scene: { targets = [] } }: SceneRun<LockScene>): Attack[] {
  const givesUp = (who: string, atMs: number) => cueStrike('givesUp', people.indexOf(who), atMs);
  if (plan.scene === 'five') return [[givesUp('dan', 3000), givesUp('cleo', 5000), givesUp('bo', 7000)]];
  const whileCleoQueues = freezesOf(trace, 'cleo', [700]).filter(({ atMs, isInTurn }) => isInTurn && atMs < 1500);
  return [
    ...singly(targets.flatMap((who) => waitsOf(trace, who).map((atMs) => givesUp(who, atMs)))),
    ...(plan.scene === 'three' ? whileCleoQueues.map((freeze) => [freeze, givesUp('bo', freeze.atMs + 100)]) : []),
  ];
}

/** Everybody has queued up 3 s into the first job. */
function pollsDuringFirstJob(trace: Trace): GoalFailure | undefined {
  const [job] = jobsOf(trace);
  return (
    job &&
    polling(
      actsOf(trace, 'submit').filter(({ who, atMs }) => who !== job.who && atMs > job.fromMs + 3000 && atMs < job.toMs),
    )
  );
}

/** The time that a freeze or an outage lasts doesn't count. */
function unusedTooLong(trace: Trace, { decisions }: RunPlan, level: Level): GoalFailure | undefined {
  const jobs = jobsOf(trace);
  const excusedMs = decisions.reduce((sum, decision) => sum + durationOf(decision), 0);
  const allowedMs = maxUnusedMs(level) * (level === 1 ? 1 : decisions.length) + excusedMs;
  let unusedMs = 0;
  for (const [index, { who, fromMs }] of jobs.slice(1).entries()) {
    unusedMs = (level === 1 ? unusedMs : 0) + fromMs - jobs[index]!.toMs;
    if (unusedMs <= allowedMs) continue;
    const text = `By the time ${nameOf(who)} starts, the lock has gone unused for ${formatDuration(unusedMs)}.`;
    return {
      ...failure('incomplete', text, placeAt(trace, who, fromMs - 500), 'still waiting'),
      atMs: fromMs - (unusedMs - allowedMs),
    };
  }
  return undefined;
}

function badHandover(trace: Trace, level: Level): GoalFailure | undefined {
  const jobs = jobsOf(trace);
  const notified = stepsOf(trace, 'caller').filter(({ event }) => event.type === 'notified');
  for (const [index, next] of jobs.slice(1).entries()) {
    const { who, toMs } = jobs[index]!;
    if (next.fromMs - toMs > 1000) {
      const text = `After ${nameOf(who)}, nobody works for ${formatDuration(next.fromMs - toMs)}.`;
      return { ...failure('incomplete', text, placeAt(trace, next.who, toMs + 500), 'still waiting'), atMs: toMs };
    }
    const wakeUps = notified.filter(
      ({ actor, atMs }) => participantOf(actor) !== who && atMs > toMs && atMs < toMs + 1000,
    );
    const woken = new Set(wakeUps.map(({ actor }) => actor)).size;
    if (level < 3 || woken <= 2) continue;
    const { actor, atMs, seq } = wakeUps[woken - 1]!;
    const waiting = placeAt(trace, participantOf(actor), toMs);
    const text = `${nameOf(who)} lets go, and ${woken} waiters wake up for one lock.`;
    return { ...failure('broken', text, waiting && { ...waiting, atMs, seq }, `${woken} wake up`), sinceMs: toMs };
  }
  return undefined;
}
