import { lookup } from '../../core/simulator/cast/registries.ts';
import { foundInTheEnd } from '../../core/analysis/check/found-in-the-end.ts';
import { faultRecordsOf } from '../../core/analysis/facts/faults.ts';
import { actsOf, hasLeft, placeAt } from '../../core/analysis/facts/programs.ts';
import { znodesOf } from '../../core/analysis/facts/znodes.ts';
import { harms } from '../../core/pictures/timeline/lanes/bands.ts';
import { cutOff } from '../../core/simulator/scenario/faults.ts';
import type { GoalFailure } from '../../core/analysis/search/opponent.ts';
import {
  durationOf,
  freezesOf,
  killsOf,
  messageStrikesOf,
  namedMessages,
  strikeWith,
} from '../../core/analysis/search/strikes.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { singly, type Exercise, type SceneRun } from '../kit/exercise/exercise.ts';
import { failure, isStopped, polling, unfinished } from '../kit/exercise/failures.ts';
import { createRequest, preparedZnodes } from '../kit/exercise/surroundings.ts';
import { entryLanes } from './exercise-lanes.ts';

const path = '/services/ana';
const code = `async function register() {
  try {
    await zk.create(path, '',
      { mode: 'ephemeral' });
  } catch {} // probably already there
}
await register();`;
const registersOn = (event: string): string => code.replace('await register', `zk.on('${event}', register);\n$&`);

const usual = { starts: { ana: 200 }, dueMs: 60_000 };
const withinMs = 30_000;
/** A loop that never sleeps gets its run cut short before the quiet time begins. */
const maxRequests = 400;

const away = (type: 'kill' | 'pause', forMs: number, fromMs = 6000) =>
  strikeWith({ type, process: 'ana', fromMs, toMs: fromMs + forMs });
/** She is back just before her old session expires, so a short freeze lets its znode go between two of her lines. */
const closeRestart = away('kill', 7000);
const longFreeze = away('pause', 15_000);

export const registrationExercise: Exercise = {
  id: 'registration',
  goal: 'Within 30 s of any restart, freeze, outage or lost message, Ana has a znode that stays, without polling. If she dies, her znode goes.',
  staging: { speed: 2 },
  titles: { code: 'What Ana runs when she starts' },
  start: { code },
  calls: [
    ['path', `“${path}”, where clients look`],
    ['await zk.create(path, data, { mode })', 'throws NodeExists if it’s there, and ConnectionLoss if no answer comes'],
    ['await zk.exists(path, watcher?)', 'null or { ephemeralOwner, … }; calls the watcher at the next change'],
    ['whenGone(path, callback)', 'watches with zk.exists, and calls back once there is no such znode'],
    ['await zk.delete(path)', 'throws NoNode if there is no such znode'],
    ["zk.on('connected', listener)", 'calls the listener after every reconnection, also in a new session'],
    ["zk.on('expired', listener)", 'calls it when the session has expired; its requests wait for the next one'],
    ['zk.sessionId', 'the ephemeralOwner of her own znode'],
  ],
  edits: [
    {
      label: 'Wait for it to go, in every session',
      source: {
        code: registersOn('expired').replace('{} // probably already there', '{ whenGone(path, register); }'),
      },
      why: 'If a znode is in her way, she hears when it goes, and creates her own. After an expiry, she starts again.',
      holds: true,
    },
    {
      label: 'Delete the old znode first',
      result: 'Nobody finds her',
      source: { code: code.replace('  try', '  await zk.delete(path).catch(() => {});\n$&') },
      why: 'The earlier “Delete” ran in every new session. This one runs only at startup, so nothing registers her after a lost session or request.',
    },
    {
      label: 'Register on reconnect',
      result: 'Nobody finds her',
      source: { code: registersOn('connected') },
      why: 'Enough for a freeze. But after a quick restart, she still takes the old znode for her own.',
    },
  ],
  hints: [
    'The znode that is already there may be about to go. How would Ana find out?',
    'whenGone sets a watch. But a watch ends with its session, and so does her znode.',
    "Call whenGone(path, register) if the create fails, and call register from zk.on('expired', …), too.",
  ],
  notTried: 'two live processes with one name, or somebody deleting her znode',
  scenes: { usual, quiet: { ...usual, summary: 'Nothing happens for ten minutes.', dueMs: 600_000 } },
  runsToEnd: true,
  // A second more, for a client to see a znode that is just in time.
  recoveryMs: withinMs + 1000,
  settings: () => ({ zk: { opensAnother: true, without: ['register'] }, services: ['whenGone'], values: { path } }),
  surroundings(_scene, servers) {
    const { actors, script } = preparedZnodes([createRequest('/services')], servers);
    return { actors: { ...actors, ...lookup('a-client', path, servers) }, script };
  },
  lanes: entryLanes,
  bands: [harms(['entry', 'ana'], 'clients are misled', 'misled')],
  attacks: ({ trace, scene }) =>
    scene === usual
      ? [
          ...singly([away('kill', 3000), longFreeze, closeRestart, away('kill', 20_000)]),
          ...singly(cutOff('ana', 1, 6000, 126_000).map(strikeWith)),
          ...singly([...messageStrikesOf(trace, 'ana', 8), ...killsOf(trace, 'ana', 1000)]),
          [strikeWith({ type: 'kill', process: 'ana', fromMs: 30_000 })],
          [longFreeze, away('pause', 15_000, 45_000)],
          [away('kill', 3000), away('pause', 15_000, 35_000)],
        ]
      : [],
  followUps: ({ trace }, first) =>
    first === closeRestart || first === longFreeze
      ? [
          ...messageStrikesOf(trace, 'ana', 24),
          ...freezesOf(trace, 'ana', [3000]).filter(({ isInTurn }) => isInTurn),
        ].filter(({ atMs }) => atMs > first.atMs)
      : [],
  judge(run) {
    const { trace } = run;
    const isListed = foundInTheEnd(trace).verdict !== 'broken';
    if (hasLeft(trace, 'ana')) {
      const create = actsOf(trace, 'submit').findLast(({ request }) => request.op.startsWith('create'));
      const atMs = lastFaultMs(run) + withinMs;
      return isListed && !isStopped(trace)
        ? { ...failure('broken', 'Her znode stays after she has died.', create, 'outlives her'), atMs }
        : undefined;
    }
    const dueMs = lastFaultMs(run) + withinMs;
    const requests = actsOf(trace, 'submit');
    return (
      absence(run, isListed, dueMs) ??
      polling(requests.length > maxRequests ? requests : requests.filter(({ atMs }) => atMs > dueMs))
    );
  },
};

/** @returns when the last fault is over, even if the run was stopped before that. */
function lastFaultMs({ trace, plan }: SceneRun): number {
  const plannedMs = plan.decisions.map((decision) => {
    if (decision.type === 'fault') return decision.fault.toMs ?? 0;
    if (!('message' in decision)) return 0;
    const { message } = decision;
    const sent = typeof message === 'number' ? trace.records[message] : namedMessages(trace).get(message);
    return (sent?.atMs ?? 0) + durationOf(decision);
  });
  return Math.max(usual.starts.ana, faultRecordsOf(trace).at(-1)?.atMs ?? 0, ...plannedMs);
}

function absence({ trace }: SceneRun, isListed: boolean, dueMs: number): GoalFailure | undefined {
  const entry = znodesOf(trace).findLast((znode) => znode.path === path);
  if (isListed) {
    if (!entry || entry.createdMs <= dueMs) return undefined;
    const text = `Ana makes her znode at ${formatDuration(entry.createdMs)}, when her 30 s are up.`;
    return failure('broken', text, placeAt(trace, 'ana', entry.createdMs), 'too late');
  }
  if (!entry || isStopped(trace) || actsOf(trace, 'threw').length > 0)
    return unfinished(trace, 'ana', 'and clients don’t find her');
  const when = entry.deletedMs < Infinity ? ` at ${formatDuration(entry.deletedMs)}` : '';
  const text = `Her znode goes${when}. Ana is running, but nobody finds her.`;
  return { ...failure('broken', text, actsOf(trace, 'submit').at(-1), 'her last request'), atMs: entry.deletedMs };
}
