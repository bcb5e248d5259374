/** Holders on a real server that has lost touch with its ensemble, but still answers them. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createActor, fromPromise } from 'xstate';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { linkFaults, sidesOf, type LinkFault } from '../../../e2e/nemesis/link-faults.ts';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble, type RunningEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type Lock, type ZooKeeper } from '../client.ts';
import { sessionOn, withLock } from '../machines/zookeeper.ts';

interface SessionOptions {
  timeoutMs: number;
  probeQuorum?: false;
}

/** The signal is saved when the hold begins. */
interface Hold {
  signal: AbortSignal;
  lock?: Lock;
}

type Recipe = (server: string, options: SessionOptions, path: string) => Promise<Hold>;

const timeoutMs = 5000;
/** An isolated server keeps serving for 30 s, so only a probe can warn its clients in time. */
const settings = { tickTimeMs: 1000, config: { initLimit: 30, syncLimit: 30 }, relayed: true };
let ensemble: RunningEnsemble;

async function open(server: string, options: SessionOptions): Promise<ZooKeeper> {
  const zk = await connect(server, { ...options, connectWithinMs: 60_000 });
  onTestFinished(() => zk.close());
  return zk;
}

function locking(acquire: (zk: ZooKeeper, path: string) => Promise<Lock>): Recipe {
  return async (server, options, path) => {
    const lock = await acquire(await open(server, options), path);
    return { signal: lock.signal, lock };
  };
}

function workUntilAborted(onStart: (hold: Hold) => void): (hold: Hold) => Promise<unknown> {
  return ({ signal }) => {
    onStart({ signal });
    return once(signal, 'abort');
  };
}

const recipes: Record<string, Recipe> = {
  lock: locking((zk, path) => zk.lock(path)),
  readLock: locking((zk, path) => zk.readLock(path)),
  semaphore: locking((zk, path) => zk.semaphore(path, 1)),
  async lead(server, options, path) {
    const zk = await open(server, options);
    return new Promise((resolve, reject) => void zk.lead(path, workUntilAborted(resolve)).catch(reject));
  },
  withLock: (server, options, path) =>
    new Promise((resolve, reject) => {
      const actor = createActor(withLock(sessionOn(server, options), path, fromPromise(workUntilAborted(resolve))));
      onTestFinished(() => void actor.stop());
      actor.subscribe({ error: reject });
      actor.start();
    }),
};

const believes = ({ signal, lock }: Hold): boolean => !signal.aborted || lock?.state === 'held';

/** Gives each recipe a holder with its own session. */
function holdAll(server: string, options: SessionOptions) {
  return Promise.all(
    Object.entries(recipes).map(async ([recipe, hold]) => {
      const path = `/${randomUUID()}`;
      return { recipe, path, ...(await hold(server, options, path)) };
    }),
  );
}

/** @returns the recipes whose holders still believed when the successor got their lock. */
async function overlapping(holders: Awaited<ReturnType<typeof holdAll>>, successor: ZooKeeper): Promise<string[]> {
  const found = holders.map(async ({ recipe, path, ...hold }) => {
    await (recipe === 'semaphore' ? successor.semaphore(path, 1) : successor.lock(path));
    return believes(hold) ? [recipe] : [];
  });
  return (await Promise.all(found)).flat();
}

async function overlapsUnder(fault: LinkFault) {
  const { isolated, majority } = await sidesOf(fault, ensemble);
  const successor = await open(majority.hostPort, { timeoutMs: 20_000 });
  const controls = await holdAll(isolated.hostPort, { timeoutMs, probeQuorum: false });
  const holders = await holdAll(isolated.hostPort, { timeoutMs });
  const doubtedEarly = holders.filter(({ signal }) => signal.aborted).map(({ recipe }) => recipe);
  try {
    const [byDefault, withoutProbes] = await Promise.all([
      overlapping(holders, successor),
      overlapping(controls, successor),
      fault.begin(ensemble.network!, isolated.id, successor),
    ]);
    // This must hold in every run, however late.
    expect(byDefault).toEqual([]);
    return { doubtedEarly, withoutProbes };
  } finally {
    ensemble.network!.heal();
  }
}

describe('every kind of holder stops before its successor holds, unless probes are off', needs(javaZooKeeper), () => {
  beforeAll(async () => void (ensemble = await startEnsemble(settings)));
  afterAll(() => ensemble.stop());

  test.each(linkFaults)('under $name', async (fault) => {
    await inTime(
      () => overlapsUnder(fault),
      (found) =>
        expect(found, JSON.stringify(found)).toEqual({ doubtedEarly: [], withoutProbes: Object.keys(recipes) }),
    );
  });
});
