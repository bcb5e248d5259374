/** Charges a card once, under a lock, with XState's actors. Everything that begins with PLANTED must stay out of a recording. */
import { createActor, toPromise, waitFor } from 'xstate';
import { http, withBreaker, withRetry } from '../../../dist/core/node/machines/index.js';
import { sessionOn, withLock } from '../../../dist/core/node/machines/zookeeper.js';

const { ZOOKEEPER, SERVICE, LOCK } = process.env;
const auth = [{ scheme: 'digest', auth: 'PLANTED-user:PLANTED-password' }];
const session = createActor(sessionOn(ZOOKEEPER, { name: 'billing', timeoutMs: 4000, auth })).start();
const charge = withRetry(withBreaker(http(fetch)), { backoff: { kind: 'fixed', baseMs: 50 }, tryTimeoutMs: Infinity });
const input = new Request(`${SERVICE}/PLANTED-path?key=PLANTED-query`, {
  method: 'POST',
  headers: { from: `billing ${process.pid}`, authorization: 'PLANTED-token', 'idempotency-key': 'PLANTED-key' },
  body: 'PLANTED-body',
});
try {
  await toPromise(createActor(withLock(session, LOCK, charge), { input }).start());
} catch {
  await waitFor(session, (snapshot) => snapshot.matches('expired'));
}
session.stop();
