/**
 * node wrapper-costs.js CHECKOUT [CONTESTANT]
 *
 * Prints, as JSON, the microseconds of CPU time that a call costs the contestant with 200, 2,000 and 20,000 calls pending.
 * Without a contestant, prints the names of all, by group. Each measurement makes 20,000 calls through a new wrapper, so it includes the
 * growth of the wrapper's tables and the garbage collection that they cause.
 */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';

const [checkout, name] = process.argv.slice(2);
const ours = await import(pathToFileURL(`${checkout}/dist/core/node/machines/index.js`).href);
const { createActor, fromPromise, toPromise } = await import('xstate');
const cockatiel = await import('cockatiel');
const Opossum = createRequire(import.meta.url)('opossum');

const totalCalls = 20_000;
const sizes = [200, 2000, totalCalls];
const repeats = 3;

const healthy = () => new Promise((resolve) => setImmediate(resolve));
const hanging = () => new Promise(() => {});
const queued = { maxConcurrent: 10, queueLength: Infinity };
const generous = { quota: { kind: 'tokenBucket', capacity: totalCalls, intervalMs: 1 } };
const hourly = { quota: { kind: 'paced', intervalMs: 3_600_000, toleranceMs: 0 } };
const neverSlow = { slowMs: 3_600_000, minimumCalls: 2 * totalCalls };

/** A contestant returns a function that makes a burst of calls, and waits until all have ended. */
function succeeding(call) {
  return (size) => Promise.all(Array.from({ length: size }, () => call()));
}

function failing(call) {
  return (size) => Promise.all(Array.from({ length: size }, () => call().then(unexpected, () => {})));
}

function unexpected() {
  throw new Error('a call succeeded that should have failed');
}

/** All calls of a burst share one signal, which aborts. */
function cancelled(policy, reason = new Error('cancelled')) {
  return (size) => {
    const controller = new AbortController();
    const ended = failing(policy.with({ signal: controller.signal }))(size);
    controller.abort(reason);
    return ended;
  };
}

function invoked(logic) {
  return succeeding(() => toPromise(createActor(logic).start()));
}

/** One actor gets all calls of a burst, and then the outcome of each call that it passes on. */
function shared(machine, input) {
  const actor = createActor(machine, { input: { name: 'policy', ...input } });
  const passed = [];
  let made = 0;
  actor.on('call', ({ call }) => passed.push(call));
  actor.start();
  return (size) => {
    for (let i = 0; i < size; i++) actor.send({ type: 'call', call: `call#${++made}`, from: 'caller' });
    for (const call of passed) actor.send({ type: 'settled', call, to: 'policy', outcome: { type: 'succeeded' } });
    if (passed.splice(0).length !== size) throw new Error('a call was not passed on');
  };
}

function executing(policy) {
  return succeeding(() => policy.execute(healthy));
}

const functions = {
  'no wrapper': () => succeeding(healthy),
  opossum() {
    const breaker = new Opossum(healthy);
    return succeeding(() => breaker.fire());
  },
  'cockatiel, breaker': () =>
    executing(
      cockatiel.circuitBreaker(cockatiel.handleAll, {
        halfOpenAfter: 5000,
        breaker: new cockatiel.SamplingBreaker({ threshold: 0.5, duration: 10_000 }),
      }),
    ),
  'cockatiel, retry': () =>
    executing(cockatiel.retry(cockatiel.handleAll, { maxAttempts: 2, backoff: new cockatiel.ExponentialBackoff() })),
  'cockatiel, timeout': () =>
    executing(cockatiel.timeout(10_000, { strategy: cockatiel.TimeoutStrategy.Aggressive, abortOnReturn: false })),
  'cockatiel, bulkhead': () => executing(cockatiel.bulkhead(10, Infinity)),

  circuitBreaker: () => succeeding(ours.circuitBreaker(healthy)),
  bulkhead: () => succeeding(ours.bulkhead(healthy, queued)),
  adaptiveLimit: () => succeeding(ours.adaptiveLimit(healthy, { queueLength: Infinity })),
  rateLimit: () => succeeding(ours.rateLimit(healthy, generous)),
  retryBudget: () => succeeding(ours.retryBudget(healthy)),
  retry: () => succeeding(ours.retry(healthy)),
  timeout: () => succeeding(ours.timeout(healthy)),
  hedge: () => succeeding(ours.hedge(healthy)),
  'timeout, with progress'() {
    const reporting = ours.withContext(({ progressed }) => healthy().then(progressed));
    return succeeding(ours.timeout(reporting, { readTimeoutMs: 60_000 }));
  },
};

const actors = {
  withRetry: () => invoked(ours.withRetry(healthy)),
  withBreaker: () => invoked(ours.withBreaker(healthy)),
  "XState's fromPromise": () => invoked(fromPromise(healthy)),
  breakerMachine: () => shared(ours.breakerMachine, { rules: ours.breakerCorrected() }),
  bulkheadMachine: () => shared(ours.bulkheadMachine, queued),
  adaptiveLimitMachine: () => shared(ours.adaptiveLimitMachine, { rule: ours.aimd, queueLength: Infinity }),
  limiterPolicyMachine: () => shared(ours.limiterPolicyMachine, generous),
  retryBudgetMachine: () => shared(ours.retryBudgetMachine, { budget: ours.ratioBudget(), counts: 'anything' }),
};

const failures = {
  'cancelled in circuitBreaker': () => cancelled(ours.circuitBreaker(hanging)),
  'cancelled in bulkhead': () => cancelled(ours.bulkhead(hanging, queued)),
  'cancelled in rateLimit': () => cancelled(ours.rateLimit(hanging, hourly)),
  'cancelled in retry': () => cancelled(ours.retry(hanging)),
  'timed out by a signal': () =>
    cancelled(ours.circuitBreaker(hanging, neverSlow), new DOMException('', 'TimeoutError')),
  'timed out by timeout': () => failing(ours.timeout(ours.circuitBreaker(hanging, neverSlow), { totalMs: 5 })),
  'timed out in bulkhead': () => failing(ours.bulkhead(hanging, { ...queued, maxConcurrent: 0, maxWaitMs: 5 })),
};

/**
 * @param {() => (size: number) => unknown} contestant
 * @param {number} size
 */
async function microsecondsPerCall(contestant, size) {
  const burst = contestant();
  const before = process.cpuUsage();
  for (let made = 0; made < totalCalls; made += size) await burst(size);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / totalCalls;
}

/** The sizes take turns, after a turn that warms the code up. */
async function costsOf(contestant) {
  /** @type {Record<number, number>} */
  const costs = {};
  for (let turn = 0; turn <= repeats; turn++)
    for (const size of sizes) {
      const cost = await microsecondsPerCall(contestant, size);
      if (turn > 0) costs[size] = (costs[size] ?? 0) + cost / repeats;
    }
  return costs;
}

const contestants = { ...functions, ...actors, ...failures };
const groups = { functions: Object.keys(functions), actors: Object.keys(actors), failures: Object.keys(failures) };
console.log(JSON.stringify(name ? await costsOf(contestants[name]) : groups));
