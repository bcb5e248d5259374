/** The released edition: Ana writes four times and Bo twice, and she always freezes at 2 s. */

import { edition } from '../../kit/lesson.ts';
import { beliefsApart } from '../../../core/analysis/check/mutual-exclusion.ts';
import { fencingTokensGrow, writesInOrder } from '../../../core/analysis/check/writes-in-order.ts';
import { reached } from '../../../core/analysis/check/verdict.ts';
import { learnsLate } from '../checks.ts';
import type { LockHolderInput } from '../../../core/machines/lock/holder.ts';
import { type Fault, serverNames } from '../../../core/simulator/scenario/faults.ts';
import { kazooLockHolder, lockHolder, resource } from '../../../core/simulator/cast/zookeeper.ts';
import type { Edition } from '../../kit/model.ts';
import { ms, sessionTimeoutKnob } from '../../kit/knobs.ts';

const silentFromMs = 2000;
const silence = (silenceMs: number) => ({ fromMs: silentFromMs, toMs: silentFromMs + silenceMs });

/** @param holder kazoo's lock reports no doubt and has no fencing token. @param checks the report refuses older tokens. */
const workers =
  (holder: typeof lockHolder, stopsOn: LockHolderInput['stopsOn'], { checks = false } = {}) =>
  ({ sessionTimeoutMs, workMs }: Record<'sessionTimeoutMs' | 'workMs', number>, { servers }: { servers: number }) => {
    const gate = { path: '/report-lock', permits: 1, sessionTimeoutMs, servers };
    const worker = (name: string, writes: number) =>
      holder({ name, resource: 'resource', workMs, writes, stopsOn }, gate);
    return { ...worker('ana', 4), ...worker('bo', 2), ...resource({ checks }) };
  };

function cutOffFrom(others: readonly string[], silenceMs: number): Fault[] {
  return others.map((other) => ({ type: 'partition', between: ['ana', other], ...silence(silenceMs) }));
}

const { knobs, variants } = edition({
  knobs: {
    sessionTimeoutMs: sessionTimeoutKnob,
    silenceMs: ms('Ana is silent for', 20_000, { min: 0, max: 60_000, step: 500 }),
    workMs: ms('Work before each write', 4500, { min: 100, max: 20_000, step: 100 }),
  },
  cast: workers(kazooLockHolder, 'nothing'),
  starts: { bo: 1000 },
  faults: ({ silenceMs }) => [{ type: 'pause', process: 'ana', ...silence(silenceMs) }],
  lanes: [],
  remedies: {
    'as-written': { title: 'As written', summary: 'They work under kazoo’s lock. Ana’s process freezes.' },
    partitioned: {
      title: 'Cut off',
      summary: 'Ana keeps running, but can’t reach ZooKeeper.',
      cast: workers(kazooLockHolder, 'loss'),
      faults: ({ silenceMs }, { servers }) => cutOffFrom(serverNames(servers), silenceMs),
    },
    careful: {
      title: 'Stop when in doubt',
      summary: 'Ana stops working as soon as her session is suspended. One write is already on its way.',
      cast: workers(lockHolder, 'doubt'),
      faults: ({ silenceMs }, { servers }) => cutOffFrom([...serverNames(servers), 'resource'], silenceMs),
    },
    corrected: {
      title: 'A fencing token',
      summary: 'The report refuses a token older than one it has seen.',
      cast: workers(lockHolder, 'nothing', { checks: true }),
    },
  },
  claims: {
    'two-believe': {
      statement: 'Both believe that they hold the lock.',
      check: reached(beliefsApart('lock')),
      of: ['as-written', 'partitioned', 'corrected'],
    },
    'never-two-believe': {
      statement: 'Never do two believe that they hold the lock.',
      check: beliefsApart('lock'),
      of: ['careful'],
    },
    'late-write-taken': {
      statement: 'The report takes a write from the earlier holder after one from the later.',
      check: reached(writesInOrder),
      of: ['as-written', 'partitioned', 'careful'],
    },
    'no-late-write': {
      statement: 'The report takes no write from an earlier holder after one from a later.',
      check: writesInOrder,
      of: ['corrected'],
    },
    'tokens-grow': {
      statement: 'Each new holder of the lock gets a higher fencing token.',
      check: fencingTokensGrow,
      of: ['corrected'],
    },
    'told-late': {
      statement: 'Ana learns that her session has expired only when she can reach ZooKeeper again.',
      check: learnsLate,
      of: ['partitioned'],
    },
  },
});

/** Its figure is inherited from the current edition. */
export const earlier: Edition = { knobs, variants };
