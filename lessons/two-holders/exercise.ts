import { grantsOf } from '../../core/analysis/facts/holdings.ts';
import { actsOf, hasLeft, jobsOf, type ProgramJob } from '../../core/analysis/facts/programs.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import { claimedLock, programLane } from '../../core/pictures/timeline/lanes/programs.ts';
import { stored } from '../../core/pictures/timeline/lanes/stored.ts';
import { partiesOf } from '../../core/simulator/scenario/faults.ts';
import type { GoalFailure } from '../../core/analysis/search/opponent.ts';
import { durationOf, freezesOf } from '../../core/analysis/search/strikes.ts';
import { nameOf } from '../../core/text/names.ts';
import { numberOf, textOf } from '../../core/trace/fields.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { singly, type Exercise, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, overlappingJobs, unfinished } from '../kit/exercise/failures.ts';
import { freezeSentences, reportCaptions } from './exercise-captions.ts';

const code = `const lock = await zk.lock('/report');
const text = await work();
await report.write(text);
await lock.release();`;
const store = 'return true;';
const anaFirst = { starts: { ana: 200, bo: 1000 }, dueMs: 30_000 };

export const twoHoldersExercise: Exercise = {
  id: 'two-holders',
  goal: 'Ana and Bo each write the report, one at a time. An earlier holder never writes over a later one, even after a freeze.',
  brief: 'Both write in turn, and no freeze erases newer work.',
  staging: {
    speed: 3,
    stripLanes: (lanes) => lanes.filter((lane) => lane !== claimedLock),
    sentences: freezeSentences,
    captions: reportCaptions,
  },
  titles: { code: 'What Ana and Bo run', store: 'What the report does with a write' },
  start: { code, store },
  calls: [
    ['await zk.lock(path)', 'waits for the lock, and returns it'],
    ['lock.state', '“held”, “doubtful”, “lost” or “released”'],
    ['lock.token', 'a ZooKeeper transaction id, higher for each holder'],
    ['await work()', 'takes 4.5 s, and returns the text'],
    ['await report.write(text, token?)', 'throws Refused if the report returns false'],
    ['token, memory.highest', 'in the report: the write’s token, and a number that it keeps'],
  ],
  edits: [
    {
      label: 'Check the lock first',
      source: { code: code.replace('await report', "if (lock.state !== 'held') return;\n$&"), store },
      why: 'However close the check is to the write, a freeze fits between them.',
    },
    {
      label: 'Send a token',
      source: {
        code: code.replace('(text)', '(text, lock.token)'),
        store: `if (token < memory.highest)\n  return false;\nmemory.highest = token;\n${store}`,
      },
      why: 'The report checks and writes in one step, so no freeze fits in between. Real tokens are ZooKeeper’s transaction ids, so they don’t start at 1.',
      holds: true,
    },
    {
      label: 'Time the work',
      source: {
        code: code.replace(/const text.*\n/, 'const began = Date.now();\n$&if (Date.now() - began > 6000) return;\n'),
        store,
      },
      why: 'The clock tells her how late it was when she looked, not how late it is when she writes.',
    },
  ],
  hints: [
    'Ana can freeze after any check that she makes. Who else could check?',
    'The report sees every write. What would tell it that one comes from an earlier holder?',
    'Send lock.token with the write. Have the report remember the highest token, and refuse a lower one.',
  ],
  notTried: 'crashes, lost messages, or a report that loses its newest token',
  scenes: {
    'ana-first': anaFirst,
    'bo-first': { summary: 'Bo comes first.', starts: { bo: 200, ana: 1000 }, dueMs: 30_000 },
    'wrong-clock': { summary: 'The report’s clock is a minute behind.', ...anaFirst, storeClockAheadMs: -60_000 },
  },
  settings: () => ({ zk: {}, services: ['work', 'report', 'stopWork', 'restartWork'], workMs: 4500 }),
  lanes: ({ people }) => [
    claimedLock,
    ...people.map((who) => programLane(who)),
    stored('resource', 'The report', 'text'),
  ],
  attacks: ({ trace, scene, people }) =>
    singly(freezesOf(trace, people[0]!, scene === anaFirst ? [20_000, 2000, 9000, 14_000, 120_000] : [20_000])),
  judge(run) {
    const { trace, plan, people } = run;
    const harm = lateWrite(trace) ?? (plan.decisions.length === 0 ? overlappingJobs(trace) : undefined);
    if (harm) return harm;
    const idle = people.find((name) => !isExcused(run, name) && !savedJobs(trace).some(({ job }) => job.who === name));
    return idle === undefined ? undefined : unfinished(trace, idle, `and the report never gets ${nameOf(idle)}’s text`);
  },
};

/** @returns the accepted writes, each with the job whose text it has. */
function savedJobs(trace: Trace): { job: ProgramJob; id: unknown; atMs: number; token: number | undefined }[] {
  const jobs = jobsOf(trace);
  return writesOf(trace)
    .filter(({ isAccepted }) => isAccepted)
    .flatMap(({ step: { event, atMs } }) =>
      jobs
        .filter(({ result }) => textOf(event, 'value')?.includes(result))
        .map((job) => ({ job, atMs, id: event['write'], token: numberOf(event, 'token') })),
    );
}

/** A text belongs to the grant under which its work began: taking the lock again doesn't make it fresh. */
function lateWrite(trace: Trace): GoalFailure | undefined {
  const grants = grantsOf(trace);
  // A lock of the reader's own has no grants, so whoever began later is the later holder.
  const turnOf = ({ who, seq }: ProgramJob) =>
    grants.length === 0
      ? seq
      : (grants.findLast(({ step }) => participantOf(step.actor) === who && step.seq < seq)?.turn ?? -1);
  const saved = savedJobs(trace);
  for (const [index, { job, id, atMs, token }] of saved.entries()) {
    const newer = saved.slice(0, index).find((other) => other.job.who !== job.who && turnOf(other.job) > turnOf(job));
    if (!newer) continue;
    const call = actsOf(trace, 'post', job.who).find(({ message }) => message['write'] === id);
    const text = `${nameOf(job.who)} writes over ${nameOf(newer.job.who)}’s newer text.${whyAccepted(trace, token, newer.token)}`;
    return { ...failure('broken', text, call, 'late write'), kind: 'late-write', atMs };
  }
  return undefined;
}

/** @returns a sentence for code that has half of a fencing token, with a space before it. */
function whyAccepted({ header }: Trace, late: number | undefined, newer: number | undefined): string {
  if (late === undefined || newer === undefined)
    return header.program?.store?.includes('token')
      ? ' The report can’t compare tokens unless every write sends one.'
      : '';
  return late < newer
    ? ` The report’s code accepts token ${late} after token ${newer}.`
    : ' The late write’s token isn’t lower, so the report can’t tell that it’s late.';
}

/** Somebody who may have lost the lock doesn't have to write. */
function isExcused({ trace, plan }: SceneRun, name: string): boolean {
  return (
    hasLeft(trace, name) ||
    plan.decisions.some(
      (decision) =>
        decision.type === 'fault' && partiesOf(decision.fault).includes(name) && durationOf(decision) > 3000,
    )
  );
}
