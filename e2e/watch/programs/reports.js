/** Sends a report once, under a lock, with the client. Everything that begins with PLANTED must stay out of a recording. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../../dist/core/node/client.js';
import { retry } from '../../../dist/core/node/machines/index.js';

const { ZOOKEEPER, SERVICE, LOCK } = process.env;
const zk = await connect(ZOOKEEPER, { name: 'reports', timeoutMs: 4000 });
await zk.addAuth('digest', 'PLANTED-user:PLANTED-password');
const draft = await zk.create(`${LOCK}-draft-`, 'PLANTED-data', { mode: 'ephemeralSequential' });
await zk.setData(draft, 'PLANTED-new-data');
await zk.getData(draft);

const send = retry(
  async (report) => {
    const response = await fetch(SERVICE, {
      method: 'POST',
      headers: { from: `reports ${process.pid}` },
      body: report.id,
    });
    const answer = await response.text();
    if (response.ok) return { type: 'PLANTED-result', id: answer, path: answer };
    throw Object.assign(new Error(`PLANTED-message ${answer}`), { name: 'PLANTED-name', code: 'PLANTED-code' });
  },
  { backoff: { kind: 'fixed', baseMs: 50 }, tryTimeoutMs: Infinity },
);
const lock = await zk.lock(LOCK);
await send({ type: 'PLANTED-argument', id: 'PLANTED-id' });
while (lock.state === 'doubtful') await sleep(20);
await lock.release();
await zk.close();
