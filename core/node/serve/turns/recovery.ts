/** Between two tests, brings a shared ensemble and its clients back to a state in which the next test can begin. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Trial } from '../trial/trial.ts';

/** Each is an upper bound: the wait ends as soon as its condition is met. */
const limitsMs = {
  reconnect: 10_000,
  /** From when a client is told that its session has expired. Some open another only when they next need it. */
  newSession: 4000,
  /** For a new session from a client that had none when the test began. ZooKeeper's Java client needs up to 2 s. */
  onDemand: 2500,
  /** To take again the locks that were held before the test, such as a leader's. */
  reelection: 3000,
  /** To release the locks that the test took. */
  locksAfterPass: 250,
  /** A test that fails early leaves its backend in the middle of a request. */
  locksAfterFailure: 3000,
};
const pollMs = 10;

/** Call it when a turn begins, and `run` when it has ended. */
export function planRecovery({ observer, network }: Trial) {
  const connected = observer.sessions().filter(network.isConnected);
  const leaderships = observer.inheritedLocks();

  /**
   * @param dismiss gets the sessions of a failed test's own clients, which end with its worker.
   * @returns the names of the clients that have not come back.
   */
  async function run(trial: Trial, hasPassed: boolean, dismiss: (sessions: string[]) => void): Promise<string[]> {
    const faults = trial.plan.all.filter(({ atMs }) => atMs !== undefined);
    const hasLeft = (session: string): boolean =>
      observer.successorsOf(session).some((later) => observer.endOf(later) === 'closed');
    // A backend may connect only when it gets its first request, or once for each.
    const isOnDemand = connected.length === 0;
    const backends = isOnDemand ? observer.sessions().filter((session) => !hasLeft(session)) : connected;
    const awaited = backends.filter(trial.plan.hasAffected);
    await trial.stop();
    trial.plan.endEffects();
    if (faults.length > 0) {
      // Sockets that the last fault closed still count as connected.
      await delay(pollMs);
      await waitUntil(() => isServing(trial), limitsMs.reconnect);
    }
    const returns = await Promise.all(awaited.map((session) => comesBack(session, trial, isOnDemand)));
    if (!hasPassed) dismiss(observer.sessions().filter((session) => isOnDemand || observer.isGuest(session)));
    const hasLeaders = (): boolean => isSubset(leaderships, observer.heldLocks());
    const isIdle = (): boolean => isSubset(observer.heldLocks(), leaderships);
    await Promise.all([
      waitUntil(hasLeaders, returns.includes(true) ? limitsMs.reelection : 0),
      waitUntil(isIdle, hasPassed ? limitsMs.locksAfterPass : limitsMs.locksAfterFailure),
    ]);
    // A backend that began the test without a session can begin the next one without a session too.
    return isOnDemand ? [] : awaited.filter((_, at) => !returns[at]).map(observer.nameOf);
  }

  return { run };
}

function isSubset(some: readonly string[], all: readonly string[]): boolean {
  return some.every((item) => all.includes(item));
}

function isServing({ ensemble }: Trial): boolean {
  return ensemble.servers.every((server) => ensemble.isUp(server) && ensemble.status(server).mode !== undefined);
}

async function comesBack(session: string, { observer, network }: Trial, isOnDemand: boolean): Promise<boolean> {
  const successor = (): string | undefined => observer.successorsOf(session).find(network.isConnected);
  const isBack = (): boolean =>
    observer.endOf(session) === 'closed' ||
    (observer.endOf(session) === undefined && network.isConnected(session)) ||
    successor() !== undefined;
  // A client that connects for each job may give up its session without ever asking what became of it.
  const isOver = (): boolean => (isOnDemand ? observer.endOf(session) !== undefined : observer.knowsOfExpiry(session));
  await waitUntil(() => isBack() || isOver(), limitsMs.reconnect);
  if (isOver()) await waitUntil(isBack, isOnDemand ? limitsMs.onDemand : limitsMs.newSession);
  const result = isBack();
  const next = successor();
  if (next !== undefined && observer.endOf(session) !== undefined) observer.replace(session, next);
  return result;
}

async function waitUntil(isDone: () => boolean, withinMs: number): Promise<void> {
  const deadlineMs = performance.now() + withinMs;
  while (!isDone() && performance.now() < deadlineMs) await delay(pollMs, undefined, { ref: false });
}

/**
 * Expires each session once its client has disconnected, so that the locks of a dead worker don't last for a whole
 * session timeout. @param isCalm whether no fault could explain a disconnection.
 */
export function expireWhenGone(sessions: readonly string[], trial: Trial, isCalm: () => boolean): void {
  const { observer, network, ensemble } = trial;
  for (const session of sessions)
    void waitUntil(() => !isCalm() || !network.isConnected(session), limitsMs.reconnect).then(() => {
      const isGone = observer.endOf(session) === undefined && !network.isConnected(session);
      if (isGone && isCalm() && observer.sessions().includes(session) && isServing(trial)) ensemble.expire(session);
    });
}
