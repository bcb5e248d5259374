/** How a real run differs from the machine's runs of the same trial. */
import { runTrial, type ClientId, type ServiceTrial, type TrialId } from '../../lessons/extras/services/trials.ts';
import { presetOf } from './cases.ts';
import type { RealRun } from './real-trials.ts';

const withinMs = 1000;

/** A waiter's sleeps differ from seed to seed. */
const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

type Times = Pick<ServiceTrial, 'nextMs' | 'toldMs'>;

const simulated = new Map<string, ServiceTrial>();

/** One for each seed, made when it is first asked for. */
export function* machineRuns(client: ClientId, trouble: TrialId): Generator<ServiceTrial> {
  for (const seed of seeds) {
    const key = `${client} ${trouble} ${seed}`;
    if (!simulated.has(key)) simulated.set(key, runTrial(client, trouble, seed));
    yield simulated.get(key)!;
  }
}

function someRun(client: ClientId, trouble: TrialId, fits: (trial: ServiceTrial) => boolean): boolean {
  for (const trial of machineRuns(client, trouble)) if (fits(trial)) return true;
  return false;
}

/** The same things happen, in the same order. What the machine has within a second is a race. */
function isInOrder(machine: Times, real: Times): boolean {
  const happens = ({ nextMs, toldMs }: Times) => `${nextMs !== null} ${toldMs !== null}`;
  const gapMs = ({ nextMs, toldMs }: Times) => (nextMs === null || toldMs === null ? 0 : toldMs - nextMs);
  if (happens(machine) !== happens(real)) return false;
  return Math.abs(gapMs(machine)) <= withinMs || Math.sign(gapMs(machine)) === Math.sign(gapMs(real));
}

const isNear = (a: number | null, b: number | null) =>
  a === null || b === null ? a === b : Math.abs(a - b) <= withinMs;

function isOnTime(machine: Times, real: Times): boolean {
  return isNear(machine.nextMs, real.nextMs) && isNear(machine.toldMs, real.toldMs);
}

/** @returns whether one of the machine's runs has the same events in the same order, and whether one has them within a second. */
export function agreement(client: ClientId, trouble: TrialId, real: Times): { order: boolean; times: boolean } {
  return {
    order: someRun(client, trouble, (trial) => isInOrder(trial, real)),
    times: someRun(client, trouble, (trial) => isOnTime(trial, real)),
  };
}

/** The same for a run of our own, which also shows how Ana hears. */
export function agreementOf(run: RealRun): { order: boolean; times: boolean } {
  const [client, { trouble, nextMs, toldMs, wroteMs }] = [presetOf(run.client), run];
  if (run.failure !== undefined) return { order: false, times: false };
  if (run.client === 'etcd-command') {
    // etcdctl says nothing, and the command writes on.
    const isLate = nextMs !== null && wroteMs !== null && wroteMs > nextMs;
    return {
      order: toldMs === null && someRun(client, trouble, (trial) => trial.isLate === isLate),
      times: someRun(client, trouble, (trial) => isNear(trial.nextMs, nextMs)),
    };
  }
  const { order, times } = agreement(client, trouble, run);
  return { order: order && someRun(client, trouble, ({ how }) => (how === 'release') === run.isToldAtRelease), times };
}
