/** Holds locks with zootrope/client. library.ts describes its input and output. */
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../../../dist/core/node/client.js';

const pollMs = 20;
const clients = new Set();
const say = (path, belief) => console.log(`${path} ${belief} ${Date.now()}`);

async function hold(server, path, timeoutMs, readEveryMs) {
  const zk = await connect(server, { timeoutMs, connectWithinMs: 60_000 });
  clients.add(zk);
  void report(zk, path, await zk.lock(path));
  if (readEveryMs > 0) void keepReading(zk, path, readEveryMs);
}

/** It holds while either its state or its saved signal says so. A state has no event, and can return to `held`. */
async function report(zk, path, lock) {
  const { signal } = lock;
  let last = 'holds';
  say(path, last);
  // Reading the state checks the clock, which would hide a signal that fails to abort by itself.
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
  say(path, (last = 'doubts'));
  while (clients.has(zk)) {
    const belief = lock.state === 'held' ? 'holds' : 'doubts';
    if (belief !== last) say(path, (last = belief));
    await sleep(pollMs);
  }
}

async function keepReading(zk, path, everyMs) {
  while (clients.has(zk)) {
    await zk.exists(path).catch(() => undefined);
    await sleep(everyMs);
  }
}

for await (const line of createInterface(process.stdin)) {
  const [command, server, path, timeoutMs, readEveryMs] = line.split(' ');
  if (command === 'hold') await hold(server, path, Number(timeoutMs), Number(readEveryMs));
  else {
    for (const zk of clients) void zk.close();
    clients.clear();
  }
}
process.exit();
