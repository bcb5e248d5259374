/** `withLock`, by the rules of the one in core/node/machines/with-lock.ts, whose actors don't run in the sandbox. */

import { designOptions } from '../../machines/program/design-options.ts';
import { zookeeperId } from '../../machines/program/design-protocol.ts';
import { holdingName, type GateAddress } from '../../node/client/holding-name.ts';
import type { Lock } from '../../node/client/lock.ts';
import { isMistake, namedError } from '../errors.ts';
import { optionalTime, parseDelay, validCallback, validCount, validOptions } from './arguments.ts';
import { drawn } from './calls.ts';
import { idOf } from './pack.ts';
import { after, assertParticipant, inScope, mark, nextId, running, type AuthorFunction } from './process.ts';
import { keepUntimedTask, promiseOf } from './tasks.ts';
import { callClient, session } from './zookeeper.ts';

const usage = "await withLock(zk, '/gate', async ({ signal }) => { … }, { permits: 2 })";

export function withLock(zk: unknown, path: unknown, given: unknown, options?: unknown): Promise<unknown> {
  assertParticipant('withLock()');
  if (idOf(zk) !== zookeeperId || typeof path !== 'string')
    throw new TypeError(`withLock takes the design’s ZooKeeper and a path first. Write ${usage}`);
  const work = validCallback(given, usage);
  const { permits = 1, acquireWithinMs } = validOptions('withLock', options, designOptions.withLock);
  const gate = { path, permits: validCount(permits, 'permits') };
  const here = resumedHere();
  return acquire(gate, optionalTime(acquireWithinMs, parseDelay)).then((lock) =>
    here(() => whileHeld(lock, gate, work)),
  );
}

/** @returns a function that runs code in the present scope and line, which only the author's `await` restores by itself. */
function resumedHere(): <T>(work: () => T) => T {
  const { scope, line } = running();
  return (work) => {
    running().line = line;
    return inScope(scope, work);
  };
}

function policyError(error: string, definite: boolean, reason: string): Error {
  return drawn(namedError('PolicyError', `${error}: ${reason}`, { error, definite }));
}

function acquire(gate: GateAddress, withinMs: number | undefined): Promise<Lock> {
  const { path, permits } = gate;
  const failure = (error: string, detail = ''): Error =>
    policyError(error, true, `did not get ${holdingName(gate)}${detail}`);
  const patience = new AbortController();
  const timerId = nextId();
  const giveUp = (): void => {
    const outage = session().client.isConnected() ? '' : ': no connection to ZooKeeper';
    patience.abort(failure('timeout', `${outage} (acquireWithinMs is ${withinMs})`));
  };
  if (withinMs !== undefined) after(withinMs, giveUp, timerId);
  const options = { signal: patience.signal };
  const asked = permits === 1 ? callClient('lock', [path, options]) : callClient('semaphore', [path, permits, options]);
  return (asked as Promise<Lock>)
    .catch((error: unknown) => {
      if (isMistake(error) || error === patience.signal.reason) throw error;
      const { name } = error as Error;
      throw failure(name === 'SessionExpired' ? 'expired' : name);
    })
    .finally(() => running().pending.delete(timerId));
}

/** Rejects as soon as the lock is in doubt, but releases the lock only when the work has stopped. */
function whileHeld(lock: Lock, gate: GateAddress, work: AuthorFunction): Promise<unknown> {
  const here = resumedHere();
  const certain = new AbortController();
  const { signal } = certain;
  const lost = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );
  const lose = (): void => {
    if (signal.aborted) return;
    here(() => mark({ is: 'note', text: 'withLock fails with “lost”', tone: 'plain' }));
    certain.abort(policyError('lost', false, `another client may hold ${holdingName(gate)}`));
  };
  lock.signal.addEventListener('abort', lose);
  let hasStopped = false;
  const worked = promiseOf(() => work({ signal, token: lock.token })).finally(() => (hasStopped = true));
  // A process that was cut off finishes its work before it learns of a loss. Any reply comes after such news.
  const confirmed = worked.then((result) =>
    signal.aborted
      ? result
      : session()
          .client.zk.exists(gate.path)
          .then(() => result, lose),
  );
  const release = (): void => {
    lock.signal.removeEventListener('abort', lose);
    here(() => void lock.release());
  };
  return Promise.race([lost, confirmed]).finally(() => {
    if (hasStopped) release();
    else here(() => void keepUntimedTask('open', worked.then(release, release)));
  });
}
