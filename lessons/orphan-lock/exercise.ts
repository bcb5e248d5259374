import { actsOf, hasLeft, jobsOf, placeAt } from '../../core/analysis/facts/programs.ts';
import { znodesOf } from '../../core/analysis/facts/znodes.ts';
import type { Attack, GoalFailure } from '../../core/analysis/search/opponent.ts';
import { killsOf, messageStrikesOf, type Strike } from '../../core/analysis/search/strikes.ts';
import { nameOf } from '../../core/text/names.ts';
import type { Trace } from '../../core/trace/record.ts';
import { singly, type Exercise, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, overlappingJobs, polling, unfinished } from '../kit/exercise/failures.ts';
import { settledMs } from '../kit/exercise/harm.ts';
import { createRequest, preparedZnodes } from '../kit/exercise/surroundings.ts';

const leaving = (leave: string) => ({
  code: `const mode = 'ephemeralSequential';
const me = await zk.create(
  '/lock/lock-', '', { mode });
if (await waitForTurn(me, patienceMs)) {
  await work();
}
${leave}`,
});
const retrying = (loop: string, onError: string) =>
  leaving(`${loop} {\n  try {\n    await zk.delete(me);\n    break;\n  } catch ${onError}\n}`);
const pause = '{\n    await sleep(2000);\n  }';

const starts = { ana: 200, bo: 1000, cleo: 8000 };
const patienceMs = 5000;
/** A few requests after a place has gone are a check. More are a loop that doesn't end. */
const maxChecks = 10;

export const orphanLockExercise: Exercise = {
  id: 'orphan-lock',
  goal: 'Bo gives up after 5 s. Ana and Cleo work, one at a time. Even if messages get lost or Bo dies, it’s all done within a minute, and nobody closes a session.',
  brief: 'Cleo gets the lock, whichever messages get lost. Bo must finish, and keep his session.',
  staging: { speed: 2 },
  titles: { code: 'What Ana, Bo and Cleo run' },
  start: leaving('try {\n  await zk.delete(me);\n} catch {} // it’s ephemeral anyway'),
  calls: [
    ['await waitForTurn(path, ms)', 'true once that znode is first in line; false if the time runs out'],
    ['patienceMs', '5000 for Bo; null, or no limit, for the others'],
    ['await zk.delete(path)', 'throws ConnectionLoss if no answer comes, and NoNode if there is no such znode'],
    ['error.name', '“ConnectionLoss”, “NoNode”, …'],
    ['await zk.exists(path)', 'null if there is no such znode'],
  ],
  edits: [
    {
      label: 'Try twice',
      source: retrying('for (let tries = 0; tries < 2; tries++)', pause),
      why: 'What happened to the first request can happen to the last one. The znode outlasts any count of tries.',
    },
    {
      label: 'Retry until it’s answered',
      source: retrying('while (true)', "(error) {\n    if (error.name !== 'ConnectionLoss')\n      break;\n  }"),
      why: 'Only ConnectionLoss leaves the question open. NoNode means that an earlier try got through.',
      holds: true,
    },
    {
      label: 'Retry until it succeeds',
      source: retrying('while (true)', pause),
      why: 'If only the answer was lost, the znode has already gone. Every later try fails with NoNode.',
    },
  ],
  hints: [
    'Bo’s session survives a broken connection, and so does his znode. Who else would delete it?',
    'ConnectionLoss doesn’t say whether the delete happened. What does the next try get in each case?',
    'Delete in a loop, and go round again only if error.name is “ConnectionLoss”.',
  ],
  notTried: 'lost messages while joining the line, more than five in a row, or an expired session',
  scenes: { line: { starts, dueMs: 60_000 } },
  settings: (_scene, name) => ({
    zk: { without: ['lock', 'readLock', 'semaphore', 'lead', 'register'] },
    services: ['work', 'waitForTurn', 'randomId', 'findMine'],
    values: { patienceMs: name === 'bo' ? patienceMs : null },
    workMs: name === 'ana' ? 12_000 : 4000,
  }),
  surroundings: (_scene, servers) => preparedZnodes([createRequest('/lock')], servers),
  attacks({ trace }) {
    const losses = lossesOnLeaving(trace, 'bo');
    return [
      ...singly([...losses, ...lossesOnLeaving(trace, 'ana'), ...killsOf(trace, 'bo')]),
      ...[3, 4, 5].flatMap((times) => losses.map((loss) => repeated(loss, times))),
    ];
  },
  followUps: ({ trace }, first) => lossesOnLeaving(trace, 'bo').filter(({ atMs }) => atMs > first.atMs),
  judge(run) {
    const { trace, people } = run;
    const present = people.filter((who) => !hasLeft(trace, who));
    const failures = present.flatMap((who) => judgeWorker(trace, who) ?? []);
    const harm = failures.find(({ verdict }) => verdict === 'broken');
    return overlappingJobs(trace) ?? harm ?? emptyPlace(run) ?? failures[0] ?? wrongPatience(run);
  },
};

function lossesOnLeaving(trace: Trace, who: string): Strike[] {
  return messageStrikesOf(trace, who, Infinity)
    .filter(({ atMs }) => atMs > starts.bo + 500)
    .slice(0, 8);
}

/** Loses a message and its retries, whose names count up from its own. */
function repeated({ decision, atMs }: Strike, times: number): Attack {
  const name = 'message' in decision ? String(decision.message) : '';
  return Array.from({ length: times }, (_, retry) => ({
    decision: { type: 'drop', message: name.replace(/\d+$/, (nth) => String(Number(nth) + retry)) },
    atMs,
  }));
}

function judgeWorker(trace: Trace, who: string): GoalFailure | undefined {
  if (actsOf(trace, 'threw', who).length > 0) return unfinished(trace, who, 'and never finishes');
  const [close] = actsOf(trace, 'close', who);
  if (close)
    return failure(
      'broken',
      `${nameOf(who)} closes the session, which the rest of the process needs.`,
      close,
      'ends the session',
    );
  const goneMs = znodesOf(trace).findLast(({ owner }) => owner === who)?.deletedMs ?? Infinity;
  const needless = actsOf(trace, 'submit', who).filter(({ atMs }) => atMs > goneMs);
  if (needless.length > maxChecks) return polling(needless);
  if (who !== 'bo' && !jobsOf(trace).some((job) => job.who === who && job.isFinished))
    return unfinished(trace, who, 'and hasn’t done the job');
  return actsOf(trace, 'returned', who).length > 0 ? undefined : unfinished(trace, who, 'and hasn’t finished');
}

/** After a fault, Bo's turn may well come in time. */
function wrongPatience({ trace, plan }: SceneRun): GoalFailure | undefined {
  if (plan.decisions.length > 0) return undefined;
  const givesUpMs = starts.bo + patienceMs;
  const [job] = actsOf(trace, 'beganWork', 'bo');
  if (job && job.atMs > givesUpMs + 1000)
    return failure('broken', 'Bo waits for more than 5 s, and doesn’t give up.', job, 'too late');
  const lastWrite = actsOf(trace, 'submit', 'bo').findLast(
    ({ atMs, request }) => atMs < givesUpMs && /create|delete|multi/.test(request.op),
  );
  const hasWaited = lastWrite && lastWrite.request.op !== 'delete';
  return job || hasWaited ? undefined : unfinished(trace, 'bo', 'and hasn’t waited in line for 5 s');
}

/** It is `incomplete`, so that the run goes on: a callback may still delete the place. */
function emptyPlace({ trace, people }: SceneRun): GoalFailure | undefined {
  const [first, next] = znodesOf(trace).filter(
    ({ owner, deletedMs }) => people.includes(owner) && deletedMs === Infinity,
  );
  if (!first || actsOf(trace, 'returned', first.owner).length === 0) return undefined;
  const isStuck = next && actsOf(trace, 'beganWork', next.owner).length === 0;
  const text = `${nameOf(first.owner)} has left, but the znode is still first in line.`;
  const found = isStuck
    ? failure(
        'incomplete',
        `${text} ${nameOf(next.owner)} never gets the lock.`,
        placeAt(trace, next.owner),
        'still waiting',
      )
    : failure('incomplete', text, placeAt(trace, first.owner), 'leaves it behind');
  return { ...found, atMs: settledMs(trace) };
}
