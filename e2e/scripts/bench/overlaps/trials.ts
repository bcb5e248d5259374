import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type ZooKeeper } from '../../../../core/node/client.ts';
import { sidesOf, type LinkFault } from '../../../nemesis/link-faults.ts';
import type { RunningEnsemble } from '../../../servers/start-ensemble.ts';
import { hasDoubted, marginMs } from './beliefs.ts';
import type { Holder, Library } from './library.ts';

export interface Setup {
  ensemble: RunningEnsemble;
  libraries: readonly Library[];
  signal: AbortSignal;
}

export interface Handover extends Holder {
  fault: string;
  marginMs: number;
  /** It doubted before the fault began, so its margin proves little. */
  doubtedEarly: boolean;
}

/** The shortest that stock servers grant, our default, and one that is safe from a clean cut: over 1.5 × syncLimit × tickTime. */
const timeoutsMs = [4000, 10_000, 16_000];
const habits = timeoutsMs.flatMap((timeoutMs) => [0, 300].map((readEveryMs) => ({ timeoutMs, readEveryMs })));
/** How long holders are watched after the last handover, and again after the links have healed. */
const watchMs = 1000;

/** Every library holds a lock with every habit. */
async function holdAll(libraries: readonly Library[], server: string): Promise<Holder[]> {
  const holders: Holder[] = [];
  for (const habit of habits) holders.push(...(await Promise.all(libraries.map(({ hold }) => hold(server, habit)))));
  return holders;
}

/** @returns when it got the holder's lock. Curator's mutex shares a queue with our semaphore. */
async function succeed(zk: ZooKeeper, { library, path }: Holder, signal: AbortSignal): Promise<number> {
  await (library === 'Curator' ? zk.semaphore(path, 1, { signal }) : zk.lock(path, { signal }));
  return Date.now();
}

/** Isolates the holders' server after a delay, until each lock has passed to a successor on another server. */
export async function faultTrial(
  { ensemble, libraries, signal }: Setup,
  fault: LinkFault,
  afterMs: number,
): Promise<Handover[]> {
  const { isolated, majority } = await sidesOf(fault, ensemble);
  const successor = await connect(majority.hostPort, { timeoutMs: 40_000 });
  try {
    const holders = await holdAll(libraries, isolated.hostPort);
    const strike = async () => {
      await sleep(afterMs, undefined, { signal });
      const doubted = holders.filter(({ beliefs }) => hasDoubted(beliefs));
      await fault.begin(ensemble.network!, isolated.id, successor);
      return doubted;
    };
    const [doubted, ...successorsMs] = await Promise.all([
      strike(),
      ...holders.map((holder) => succeed(successor, holder, signal)),
    ]);
    await sleep(watchMs);
    ensemble.network!.heal();
    await sleep(watchMs);
    for (const library of libraries) library.closeSessions();
    return holders.map((holder, index) => ({
      ...holder,
      fault: fault.name,
      marginMs: marginMs(holder.beliefs, successorsMs[index]!, Date.now()),
      doubtedEarly: doubted.includes(holder),
    }));
  } finally {
    await successor.close();
  }
}

/** Holds locks on every server, without any fault. */
export async function healthyTrial(
  { ensemble, libraries, signal }: Setup,
  minutes: number,
  onMinute: (minute: number, holders: readonly Holder[]) => void,
): Promise<Holder[]> {
  const holders: Holder[] = [];
  for (const { hostPort } of ensemble.members) holders.push(...(await holdAll(libraries, hostPort)));
  for (let minute = 1; minute <= minutes; minute++) {
    await sleep(60_000, undefined, { signal });
    onMinute(minute, holders);
  }
  for (const library of libraries) library.closeSessions();
  return holders;
}
