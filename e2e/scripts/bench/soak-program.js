/** The program that soak.ts watches: 50 calls a second through a retry and a breaker, and two clients that take turns at a lock. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createActor, toPromise } from 'xstate';

const load = (entry) => import(new URL(`../../../dist/core/node/machines/${entry}.js`, import.meta.url).href);
const { withBreaker, withRetry } = await load('index');
const { sessionOn, withLock } = await load('zookeeper');

const [, , connectString = ''] = process.argv;
const periodMs = 20;

let tries = 0;
async function service() {
  const fails = ++tries % 20 === 0;
  await sleep(5);
  if (fails) throw new Error('one try in twenty fails');
}

const call = withRetry(withBreaker(service), { totalCalls: 3, backoff: { kind: 'fixed', baseMs: 10 } });

/** @param {string} name */
async function takeTurns(name) {
  const turn = withLock(sessionOn(connectString, { name }), '/soak', () => sleep(500));
  for (;;) await toPromise(createActor(turn).start()).catch(() => sleep(500));
}

void takeTurns('ana');
void takeTurns('bo');
console.log(`program ${process.pid} records in ${process.env['ZOOTROPE_RECORD']}`);

// A call that is late doesn't delay the later ones, so a busy machine gets the same rate.
for (let dueMs = performance.now(); ; dueMs += periodMs) {
  await sleep(Math.max(0, dueMs - performance.now()));
  toPromise(createActor(call).start()).catch(() => {});
}
