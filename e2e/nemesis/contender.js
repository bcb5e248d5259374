/**
 * Works under a lock, a semaphore and an election of zootrope/client, again and again, and is registered meanwhile:
 *
 *   node contender.js HOSTS NAME [PRESET]
 *
 * Prints what it believes, as `Told` in entry.ts has it. Standard input answers each write, and says when to finish. It writes
 * even if it knows that it may have lost the lock: the resource has to refuse that.
 */
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { clientPresets, connect } from '../../dist/core/node/client.js';
import { certaintyOf, finish, say, sayIfCertain } from './report.js';

const [hosts = '', who = '', preset] = process.argv.slice(2);
const behaviour = clientPresets[preset];
const answers = [];
let isFinishing = false;
createInterface(process.stdin).on('line', (line) => {
  if (line === 'finish') isFinishing = true;
  else answers.shift()(line);
});

async function write(line, token) {
  const answered = new Promise((resolve) => answers.push(resolve));
  say('writes', { line, token });
  const answer = await answered;
  if (answer !== 'taken') throw new Error(answer);
}

/** Holders of these overlap: a token does not tell who is late. */
const shared = ['/nemesis/semaphore', '/nemesis/read-write-lock'];

async function work(zk, line, token, isCertain) {
  say('holds', { line, token });
  for (let writes = 0; writes < 2; writes++) {
    await sleep(10 + 30 * Math.random());
    sayIfCertain(line, token, isCertain);
    if (!shared.includes(line)) await write(line, token);
  }
  const atMs = Date.now();
  const answered = await zk.setData(line, who).catch(() => undefined);
  if (answered && isCertain()) say('stillHolds', { line, token, atMs });
}

async function workUnder(zk, lock, line) {
  try {
    await work(zk, line, lock.token, certaintyOf(lock));
  } finally {
    await lock.release();
  }
}

/** Whether this client will have no session any more. */
function isOver({ state }) {
  return state === 'closed' || (state === 'expired' && behaviour?.afterExpiry !== 'opensAnother');
}

/** Until it is time to finish, or the session is over for good. */
async function contend(zk, line, once) {
  while (!isFinishing && !isOver(zk)) {
    say('asks', { line });
    try {
      await once(line);
      say('released', { line });
    } catch (error) {
      say('failed', { line, why: `${error.name}: ${error.message}` });
      // Between two sessions everything fails at once.
      await sleep(50);
    }
  }
}

/** The call fails if its session ends before it has first registered. After that, the client restores the entry, or this program connects again. */
async function register(zk) {
  while (!isFinishing && !isOver(zk)) {
    try {
      await zk.register(`/nemesis/services/${who}`, who, { ended() {} });
      return;
    } catch (error) {
      say('failed', { line: '/nemesis/services', why: `${error.name}: ${error.message}` });
      await sleep(50);
    }
  }
}

while (!isFinishing) {
  const zk = await connect(hosts, { timeoutMs: 3000, behaviour }).catch(() => undefined);
  if (!zk) continue;
  say('connected', { session: zk.sessionId });
  zk.on('connected', ({ sessionId }) => say('connected', { session: sessionId }));
  void register(zk);
  await Promise.all([
    contend(zk, '/nemesis/lock', async (line) => workUnder(zk, await zk.lock(line), line)),
    contend(zk, '/nemesis/semaphore', async (line) => workUnder(zk, await zk.semaphore(line, 2), line)),
    contend(zk, '/nemesis/read-write-lock', async (line) =>
      workUnder(zk, await (Math.random() < 0.7 ? zk.readLock(line) : zk.lock(line)), line),
    ),
    contend(zk, '/nemesis/election', (line) =>
      zk.lead(line, ({ token, signal }) => work(zk, line, token, () => !signal.aborted)),
    ),
  ]);
  await zk.close();
}

finish();
