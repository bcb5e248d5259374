import { firstOverlap } from '../../core/analysis/facts/programs.ts';
import type { Exercise, SceneRun } from '../kit/exercise/exercise.ts';
import { lockRules, type LockScene } from './rules.ts';

const indented = (lines: string) => lines.replace(/^/gm, '  ');
const workAndRelease = (znode: string) => `await work();\nawait zk.delete(${znode});`;

/** Whoever creates the one znode holds the lock. */
const race = (mode: string, wait: string, ending = workAndRelease('lock')) => ({
  code: `const lock = '/job';
const mode = '${mode}';
while (!(await tryCreate(lock, mode))) {
${indented(wait)}
}
${ending}`,
});

/** Whoever has the lowest number holds the lock. */
const queue = (wait: string) => ({
  code: `const mode = 'ephemeralSequential';
const me = await zk.create(
  '/locks/lock-', '', { mode });
let prev;
while ((prev = await ahead(me))) {
${indented(wait)}
}
${workAndRelease('me')}`,
});

const poll = 'await sleep(500);';
const assumeTurn = 'break; // My turn.';
const evict = `const z = await zk.exists(lock);
if (Date.now() - z?.ctimeMs > 10000)
  await zk.delete(lock); // Evict.`;

const calls = {
  tryCreate: ['await tryCreate(path, mode)', 'zk.create, but returns false if the znode exists'],
  create: ['await zk.create(path, data, { mode })', 'creates a znode and returns its path, or throws NodeExists'],
  persistent: ["mode = 'persistent'", 'the znode stays until somebody deletes it'],
  ephemeral: ["mode = 'ephemeral'", 'the znode is also deleted when its creator’s session ends'],
  exists: ['await zk.exists(path)', 'returns null, or details such as ctimeMs, the time of creation'],
  nextChange: ['await nextChange(path)', 'sets a watch, and waits until it fires'],
  gone: ['await gone(path)', 'sets a watch, and waits only if the znode still exists'],
  watch: [
    'await zk.exists(path, callback)',
    'the call behind both: returns null if the znode is gone, and calls back once, at its next change',
  ],
  ahead: ['await ahead(me)', 'returns the znode just ahead of yours, or null if you’re first'],
  first: ["await first('/locks')", 'returns the znode with the lowest number'],
  children: ["await zk.getChildren('/locks')", 'the call behind both: returns the names, in any order'],
} as const;
const commonCalls = [
  calls.create,
  ['await zk.delete(path)', 'deletes a znode, or throws NoNode'],
  ['await work()', 'does the job: usually 2 s, but up to five minutes'],
  ['await sleep(ms)', 'waits'],
] as const;

/** When a second job begins, the messages that led to it are still on their way. It is clearer a little later. */
function midOverlapMs({ trace }: SceneRun): number | undefined {
  const overlap = firstOverlap(trace);
  if (!overlap) return undefined;
  const { job, other } = overlap;
  return Math.min(job.fromMs + 500, (job.fromMs + Math.min(job.toMs, other.toMs)) / 2);
}

const shared = {
  staging: { speed: 1.5, proofMs: midOverlapMs },
  titles: { code: 'What every worker runs' },
  notTried: 'lost connections, or a freeze that ends a session',
};

export const buildALockExercises: Exercise<LockScene>[] = [
  {
    id: 'build-a-lock-1',
    ...shared,
    ...lockRules(1),
    goal: 'Everyone does the job, one at a time, even if a worker dies or is slow. The lock may sit idle for 45 s in total.',
    brief: 'Everyone gets a turn, one at a time, even if a worker dies or is slow.',
    start: race('persistent', poll),
    calls: [calls.tryCreate, calls.persistent, calls.ephemeral, calls.exists, ...commonCalls],
    edits: [
      {
        label: 'Delete it in finally',
        source: race('persistent', poll, 'try { await work(); }\nfinally { await zk.delete(lock); }'),
        why: 'That covers an exception. A killed process runs no more code, so somebody else has to clean up.',
      },
      {
        label: 'Make it ephemeral',
        source: race('ephemeral', poll),
        why: 'A dead holder’s znode goes with its session. A long job keeps the lock, as long as its heartbeats arrive.',
        holds: true,
      },
      {
        label: 'Delete it after 10 s',
        source: race('persistent', `${evict}\n${poll}`),
        why: 'An old znode may belong to a long job. This takes the lock from a holder who is still sending heartbeats.',
      },
    ],
    hints: [
      'A dead worker can’t clean up. Who notices that it’s gone?',
      'ZooKeeper ends its session. One kind of znode ends with it.',
      "Change the mode to 'ephemeral'.",
    ],
  },
  {
    id: 'build-a-lock-2',
    ...shared,
    ...lockRules(2),
    goal: 'Everyone works, one at a time, without polling. The next starts within 1 s of a release, or 30 s of a death.',
    brief: 'Take turns without polling. Nobody may miss a release.',
    start: race('ephemeral', poll),
    calls: [calls.nextChange, calls.gone, calls.watch, calls.tryCreate, ...commonCalls],
    edits: [
      {
        label: 'Wait until it’s gone, try again',
        source: race('ephemeral', 'await gone(lock);'),
        why: 'gone() looks and sets the watch in one request. Either the znode is already gone, or you’ll hear when it goes.',
        holds: true,
      },
      {
        label: 'Wait until it’s gone, then work',
        source: race('ephemeral', `await gone(lock);\n${assumeTurn}`),
        why: 'Every waiter gets the same message. It says that the lock is free, not that it’s yours.',
      },
      {
        label: 'Wait for its next change',
        source: race('ephemeral', 'await nextChange(lock);'),
        why: 'The holder can let go between your try and your watch. Then you wait for a change that has already happened.',
      },
    ],
    hints: [
      'Replace the sleep with a call that sets a watch.',
      'What if the holder lets go just before you set the watch? What if two of you wake up?',
      'Use await gone(lock), and keep the loop.',
    ],
  },
  {
    id: 'build-a-lock-3',
    ...shared,
    ...lockRules(3),
    goal: 'Take turns without polling, within 1 s of a release or 30 s of a death. A release wakes two waiters at most. Any waiter may give up.',
    brief: 'Take turns without polling, and without waking the whole line.',
    start: queue(poll),
    calls: [calls.ahead, calls.first, calls.children, calls.gone, ...commonCalls],
    edits: [
      {
        label: 'Watch the holder',
        source: queue("await gone(await first('/locks'));"),
        why: 'There’s a line, but everyone still watches the same znode, so everyone still wakes up.',
      },
      {
        label: 'Poll less often',
        source: queue('await sleep(5000);'),
        why: 'That is fewer requests, but it’s still polling, and the lock sits free until somebody looks.',
      },
      {
        label: 'Watch the one ahead',
        source: queue('await gone(prev);'),
        why: 'Each znode has one watcher, so a release wakes one worker. It then checks the line again.',
        holds: true,
      },
    ],
    hints: [
      'Replace the sleep with a watch, as before. But if everyone watches the same znode, everyone wakes up.',
      'You can’t be first while the znode just ahead of yours is there.',
      'Use await gone(prev) in place of the sleep.',
    ],
  },
];
