/**
 * node recording-costs.js CHECKOUT WORKLOAD
 *
 * Prints the microseconds of CPU time, on all threads, that one call of the workload costs. The work lets the event loop turn, as
 * real work does, so that a recording is written and not dropped. The lock's cost includes the embedded ensemble's.
 */
import { pathToFileURL } from 'node:url';
import { createActor, toPromise } from 'xstate';

const [checkout, name] = process.argv.slice(2);
const load = (entry) => import(pathToFileURL(`${checkout}/dist/core/node/${entry}.js`).href);
const { retry, circuitBreaker, withRetry, withBreaker } = await load('machines/index');
const work = () => new Promise((resolve) => setImmediate(resolve));

const workloads = {
  'retry(circuitBreaker)': () => ({ calls: 20_000, call: retry(circuitBreaker(work)) }),
  'withRetry(withBreaker)'() {
    const logic = withRetry(withBreaker(work));
    return { calls: 4000, call: () => toPromise(createActor(logic).start()) };
  },
  async 'lock and release'() {
    const zoo = await (await load('testing')).startEnsemble();
    const zk = await (await load('client')).connect(zoo.connectString);
    return { calls: 500, call: async () => (await zk.lock('/lock')).release() };
  },
};

const { calls, call } = await workloads[name]();
for (let made = 0; made < calls / 2; made++) await call();
const before = process.cpuUsage();
for (let made = 0; made < calls; made++) await call();
const { user, system } = process.cpuUsage(before);
console.log((user + system) / calls);
process.exit();
