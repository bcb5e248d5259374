/**
 * Calls a service under a lock, again and again, until its standard input ends:
 *
 *   node replica.js SETTINGS_AS_JSON
 *
 * It knows nothing of the recording. It notes what it sees through the package's public API in its own log.
 */
import { get, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { createActor, toPromise } from 'xstate';
import { circuitBreaker, retry, withBreaker, withContext, withRetry } from '../../dist/core/node/machines/index.js';
import { note } from './own-log.js';

const { style, name, gate, permits, connectString, service, receipts, ...times } = JSON.parse(process.argv[2]);
const sessionOptions = { name, timeoutMs: times.sessionTimeoutMs };
const retryOptions = {
  totalCalls: 3,
  tryTimeoutMs: times.tryTimeoutMs,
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
    await sleep(times.pauseMs);
  }
}

let receiptCount = 0;

/** It takes no signal, so a process that wakes up without its permit still sends it. */
async function postReceipt() {
  const receipt = ++receiptCount;
  note('posts', { receipt });
  await new Promise((resolve) => {
    const onAnswer = (response) => {
      note('posted', { receipt });
      resolve(response.resume());
    };
    request(`${receipts}/receipts`, { method: 'POST', headers: { 'Zootrope-Client': name } }, onAnswer)
      .on('error', resolve)
      .end();
  });
}

/** @returns the work of one job, and the function through which its caller reports how the call has ended. */
function jobOf(job) {
  let tries = 0;
  const work = ({ signal }) =>
    new Promise((resolve, reject) => {
      let isOver = false;
      const end = (outcome) => {
        if (isOver) return;
        isOver = true;
        note('tried', { job, outcome });
        const settle = () => (outcome === 'succeeded' ? resolve() : reject(new Error(outcome)));
        if (receipts) void postReceipt().then(settle);
        else settle();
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
    const actor = createActor(withLock(session, path, retried, { permits }));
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

/** Repeats a turn with a client, which it replaces after an expiry. @param turn gets the client, and the work to do under the lock. */
async function withClient(turn) {
  const { connect } = await import('../../dist/core/node/client.js');
  const call = wrappedFunction(gate);
  async function work({ signal }) {
    note('believes', { job: gate });
    const stop = () => note('stops', { job: gate });
    signal.addEventListener('abort', stop);
    await call(signal).catch(() => {});
    if (!signal.aborted) stop();
    signal.removeEventListener('abort', stop);
  }
  let zk;
  await repeat(async () => {
    if (zk?.state === 'expired') await zk.close();
    if (!zk || zk.state === 'closed' || zk.state === 'expired') {
      zk = await connect(connectString, sessionOptions);
      const session = zk.sessionId;
      zk.on('expired', ({ by }) => by === 'ensemble' && note('expired', { session }));
    }
    await turn(zk, work);
  });
  await zk?.close();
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
    const run = lockedActor(withLock, gate);
    await repeat(() => run(sessionOn(connectString, sessionOptions)));
  },

  /** The same for two locks at once, in one session. */
  async twoLocks() {
    const { sessionOn, withLock } = await loadRecipes();
    const session = sharedSession(sessionOn);
    const runs = [gate, '/jobs/b'].map((path) => lockedActor(withLock, path));
    await Promise.all(runs.map((run) => repeat(() => run(session()))));
    session().stop();
  },

  /** It keeps its place through a doubt, so one turn can have several beliefs. */
  async lockOn() {
    const { lockOn, sessionOn } = await loadRecipes();
    const [job, session] = [gate, sharedSession(sessionOn)];
    const call = wrappedFunction(job);
    await repeat(async () => {
      const lock = createActor(lockOn(session()), { input: { path: job, permits } }).start();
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

  client: () =>
    withClient(async (zk, work) => {
      const lock = await (permits === 1 ? zk.lock(gate) : zk.semaphore(gate, permits));
      await work(lock);
      await lock.release();
    }),

  leader: () => withClient((zk, work) => zk.lead(gate, work)),
};

await styles[style]();
