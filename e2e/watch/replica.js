/**
 * Calls a service under a lock, again and again, until its standard input ends:
 *
 *   node replica.js STYLE NAME CONNECT_STRING SERVICE_URL SESSION_TIMEOUT_MS TRY_TIMEOUT_MS PAUSE_MS
 *
 * It knows nothing of the recording. It notes what it sees through the package's public API in its own log.
 */
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { createActor, toPromise } from 'xstate';
import { circuitBreaker, retry, withBreaker, withContext, withRetry } from '../../dist/core/node/machines/index.js';
import { note } from './own-log.js';

const [style, name, connectString, service, sessionTimeoutMs, tryTimeoutMs, pauseMs] = process.argv.slice(2);
const sessionOptions = { name, timeoutMs: Number(sessionTimeoutMs) };
const retryOptions = {
  totalCalls: 3,
  tryTimeoutMs: Number(tryTimeoutMs),
  whenUnsure: 'always',
  backoff: { kind: 'fixed', baseMs: 40 },
};
const breakerOptions = { minimumCalls: 3, openForMs: 250, permits: 1 };
const loadRecipes = () => import('../../dist/core/node/machines/zookeeper.js');

let isFinishing = false;
process.stdin.on('end', () => (isFinishing = true)).resume();

async function repeat(round) {
  while (!isFinishing) {
    // A round fails whenever a fault strikes, and the next round starts afresh.
    await round().catch(() => {});
    await sleep(Number(pauseMs));
  }
}

/** @returns the work of one job, and the function through which its caller reports how the call has ended. */
function jobOf(job) {
  let tries = 0;
  const work = ({ signal }) =>
    new Promise((resolve, reject) => {
      let isOver = false;
      const end = (outcome) => {
        if (!isOver) note('tried', { job, outcome });
        isOver = true;
        if (outcome === 'succeeded') resolve();
        else reject(new Error(outcome));
      };
      note('tries', { job, attempt: ++tries });
      signal.addEventListener('abort', () => end('aborted'));
      get(`${service}/${process.pid}`, { signal }, (response) => {
        response.resume();
        end(response.statusCode === 200 ? 'succeeded' : 'failed');
      }).on('error', () => end('failed'));
    });
  async function calling(call) {
    tries = 0;
    try {
      await call();
    } catch (error) {
      // A try that the breaker rejects never reaches the work, and is the call's last.
      if (error.error === 'rejected') note('rejected', { job, attempt: tries + 1 });
      throw error;
    }
  }
  return { work, calling };
}

function wrappedFunction(job) {
  const { work, calling } = jobOf(job);
  const breaker = circuitBreaker(withContext(work), breakerOptions);
  breaker.subscribe(({ to }) => note('breaker', { job, state: to }));
  const call = retry(breaker, retryOptions);
  return (signal) => calling(() => call.with({ signal })());
}

function lockedActor(withLock, path) {
  const { work, calling } = jobOf(path);
  let ending = 'givesUp';
  const holds = () => {
    if (ending === 'givesUp') note('believes', { job: path });
    ending = 'stops';
  };
  const guarded = withBreaker((args) => (holds(), work(args)), breakerOptions);
  guarded.breaker.subscribe(({ to }) => note('breaker', { job: path, state: to }));
  const retried = withRetry(guarded, retryOptions);
  return async (session) => {
    ending = 'givesUp';
    const actor = createActor(withLock(session, path, retried));
    actor.subscribe({ next: ({ context }) => context?.progress.lock.state === 'held' && holds(), error() {} });
    try {
      await calling(() => toPromise(actor.start()));
    } finally {
      note(ending, { job: path });
    }
  };
}

/** @returns a function that returns the process's one session, which it replaces after an expiry. */
function sharedSession(sessionOn) {
  let session;
  return () => {
    if (session && !session.getSnapshot().matches('expired')) return session;
    session?.stop();
    session = createActor(sessionOn(connectString, sessionOptions));
    let id;
    session.on('connected', ({ sessionId }) => (id = sessionId));
    session.on('expired', ({ by }) => by === 'ensemble' && note('expired', { session: id }));
    return session.start();
  };
}

const styles = {
  /** The plain wrappers, without ZooKeeper. */
  async wrappers() {
    const call = wrappedFunction('none');
    await repeat(() => call(undefined));
  },

  /** `withLock` over `withRetry` and `withBreaker`, with a new session for each round. */
  async withLock() {
    const { sessionOn, withLock } = await loadRecipes();
    const run = lockedActor(withLock, '/jobs/a');
    await repeat(() => run(sessionOn(connectString, sessionOptions)));
  },

  /** The same for two locks at once, in one session. */
  async twoLocks() {
    const { sessionOn, withLock } = await loadRecipes();
    const session = sharedSession(sessionOn);
    const runs = ['/jobs/a', '/jobs/b'].map((path) => lockedActor(withLock, path));
    await Promise.all(runs.map((run) => repeat(() => run(session()))));
    session().stop();
  },

  /** It keeps its place through a doubt, so one turn can have several beliefs. */
  async lockOn() {
    const { lockOn, sessionOn } = await loadRecipes();
    const [job, session] = ['/jobs/a', sharedSession(sessionOn)];
    const call = wrappedFunction(job);
    await repeat(async () => {
      const lock = createActor(lockOn(session()), { input: { path: job } }).start();
      await new Promise((resolve) => {
        let belief;
        const stop = () => {
          if (belief) note('stops', { job });
          belief?.abort();
          belief = undefined;
        };
        const work = async () => {
          note('believes', { job });
          const own = (belief = new AbortController());
          await call(own.signal).catch(() => {});
          if (belief !== own) return;
          stop();
          lock.send({ type: 'release' });
        };
        lock.on('held', () => void work());
        for (const type of ['doubted', 'lost']) lock.on(type, stop);
        for (const type of ['lost', 'released', 'failed']) lock.on(type, resolve);
        lock.send({ type: 'acquire' });
      });
      lock.stop();
    });
    session().stop();
  },

  /** `connect` and `zk.lock`. */
  async client() {
    const { connect } = await import('../../dist/core/node/client.js');
    const job = '/jobs/a';
    const call = wrappedFunction(job);
    let zk;
    await repeat(async () => {
      if (zk?.state === 'expired') await zk.close();
      if (!zk || zk.state === 'closed' || zk.state === 'expired') {
        zk = await connect(connectString, sessionOptions);
        const session = zk.sessionId;
        zk.on('expired', ({ by }) => by === 'ensemble' && note('expired', { session }));
      }
      const lock = await zk.lock(job);
      note('believes', { job });
      await call(lock.signal).catch(() => {});
      note('stops', { job });
      await lock.release();
    });
    await zk?.close();
  },
};

await styles[style]();
