/** The released edition: Ana writes four times and Bo twice, and she always freezes at 2 s. */

import { beliefsApart } from '../../../core/check/mutual-exclusion.ts';
import { fencingTokensGrow, writesInOrder } from '../../../core/check/writes-in-order.ts';
import { reached } from '../../../core/check/verdict.ts';
import { toldOnlyAfter } from '../checks.ts';
import type { LockHolderInput } from '../../../core/machines/lock/holder.ts';
import type { Fault } from '../../../core/scenario/faults.ts';
import { type Scenario, assembleScenario, startCue } from '../../../core/scenario/scenario.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { lockHolder, resource } from '../../../core/cast/zookeeper.ts';
import { kazooLockHolder } from '../../../core/cast/kazoo.ts';
import type { Claim, Edition, Variant } from '../../kit/model.ts';
import { ms, latencyKnob } from '../../kit/knobs.ts';

const knobs = {
  sessionTimeoutMs: ms('Session timeout', 10_000, { min: 4000, max: 40_000, step: 1000 }),
  silenceMs: ms('Ana is silent for', 20_000, { min: 0, max: 60_000, step: 500 }),
  workMs: ms('Work before each write', 4500, { min: 100, max: 20_000, step: 100 }),
  latencyMs: latencyKnob,
};
type Settings = Readonly<Record<keyof typeof knobs, number>>;

const silentFromMs = 2000;

interface Behaviour {
  stopsOn: LockHolderInput['stopsOn'];
  checks?: boolean;
  /** Whether the lock is kazoo's, which reports no doubt and has no fencing token. */
  isKazoo?: boolean;
  /** The servers Ana is cut off from. If absent, her process freezes instead. */
  cutOffFrom?: (servers: readonly string[]) => readonly string[];
}

function working({ stopsOn, checks = false, isKazoo = false, cutOffFrom }: Behaviour): Variant['scenario'] {
  return (settings: Knobs, { servers }): Scenario => {
    const { sessionTimeoutMs, silenceMs, workMs, latencyMs } = settings as Settings;
    const gate = { path: '/report-lock', permits: 1, sessionTimeoutMs, servers };
    const worker = (name: string, writes: number) =>
      (isKazoo ? kazooLockHolder : lockHolder)({ name, resource: 'resource', workMs, writes, stopsOn }, gate);
    const during = { fromMs: silentFromMs, toMs: silentFromMs + silenceMs };
    const all = Array.from({ length: servers }, (_, at) => `server-${at + 1}`);
    const cuts = cutOffFrom?.(all).map((other): Fault => ({ type: 'partition', between: ['ana', other], ...during }));
    return assembleScenario({
      actors: { ...worker('ana', 4), ...worker('bo', 2), ...resource({ checks }) },
      script: [startCue(200, 'ana/caller'), startCue(1000, 'bo/caller')],
      faults: cuts ?? [{ type: 'pause', process: 'ana', ...during }],
      latencyMs,
    });
  };
}

function claim(id: string, statement: string, check: ReturnType<Claim['check']>): Claim {
  return { id, statement, check: () => check };
}

const twoBelieve = claim('two-believe', 'Both believe that they hold the lock.', reached(beliefsApart('lock')));
const neverTwo = claim('never-two-believe', 'Never do two believe that they hold the lock.', beliefsApart('lock'));
const lateWrite = claim(
  'late-write-taken',
  'The report takes a write from the earlier holder after one from the later.',
  reached(writesInOrder),
);
const noLateWrite = claim(
  'no-late-write',
  'The report takes no write from an earlier holder after one from a later.',
  writesInOrder,
);
const tokensGrow = claim('tokens-grow', 'Each new holder of the lock gets a higher fencing token.', fencingTokensGrow);
const toldLate = claim(
  'told-late',
  'Ana learns that her session has expired only when she can reach ZooKeeper again.',
  toldOnlyAfter('ana'),
);

export const earlier: Edition = {
  knobs,
  variants: [
    {
      id: 'as-written',
      title: 'As written',
      summary: 'They work under kazoo’s lock. Ana’s process freezes.',
      scenario: working({ stopsOn: 'nothing', isKazoo: true }),
      claims: [twoBelieve, lateWrite],
    },
    {
      id: 'partitioned',
      title: 'Cut off',
      summary: 'Ana keeps running, but can’t reach ZooKeeper.',
      scenario: working({ stopsOn: 'loss', isKazoo: true, cutOffFrom: (servers) => servers }),
      claims: [twoBelieve, lateWrite, toldLate],
    },
    {
      id: 'careful',
      title: 'Stop when in doubt',
      summary: 'Ana stops working as soon as her session is suspended. One write is already on its way.',
      scenario: working({ stopsOn: 'doubt', cutOffFrom: (servers) => [...servers, 'resource'] }),
      claims: [neverTwo, lateWrite],
    },
    {
      id: 'corrected',
      title: 'A fencing token',
      summary: 'The report refuses a token older than one it has seen.',
      scenario: working({ stopsOn: 'nothing', checks: true }),
      claims: [twoBelieve, noLateWrite, tokensGrow],
    },
  ],
};
