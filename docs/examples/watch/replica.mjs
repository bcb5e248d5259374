// One replica of a billing job. Nothing in it knows that it is being watched.
import { setTimeout as sleep } from 'node:timers/promises';
import { createActor, toPromise } from 'xstate';
import { withBreaker, withRetry } from 'zootrope/machines';
import { sessionOn, withLock } from 'zootrope/machines/zookeeper';

const { NAME = 'billing-1', ZOOKEEPER = '127.0.0.1:2181', BANK = 'http://127.0.0.1:8080' } = process.env;

async function callBank({ input, signal }) {
  const response = await fetch(`${BANK}/charges`, { method: 'POST', headers: { 'Idempotency-Key': input }, signal });
  if (!response.ok) throw new Error(`the bank answered ${response.status}`);
  return response.text();
}

const guarded = withBreaker(callBank, { minimumCalls: 3, slowMs: 4000, openForMs: 8000, permits: 1 });
const charge = withRetry(guarded, { totalCalls: 4, backoff: { kind: 'fixed', baseMs: 500 } });

// If ZooKeeper hears nothing from this process for 4 s, it expires the session, and the lock passes on.
const session = sessionOn(ZOOKEEPER, { name: NAME, timeoutMs: 4000 });
const bill = withLock(session, '/billing', charge);

for (let invoice = 1; ; invoice++) {
  try {
    await toPromise(createActor(bill, { input: `${NAME}-${invoice}` }).start());
  } catch (error) {
    console.log(`${NAME}: ${error.message}`);
  }
  await sleep(2000);
}
