import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../../client.ts';
import { trialIncident } from './trial-incident.ts';
import { startTrial, testSettings } from './trial.ts';

test('a late request is put down to the last permit that its client lost', async () => {
  const trial = await startTrial(testSettings, { claims: ['POST /charges under /gate'], seesService: true });
  const clients = await Promise.all([1, 2].map(() => connect(trial.connectString, { name: 'ana' })));
  onTestFinished(async () => {
    await Promise.all(clients.map((zk) => zk.close()));
    await trial.stop();
  });
  const sessions = clients.map(({ sessionId }) => sessionId);
  for (const zk of clients) await zk.semaphore('/gate', 2);
  for (const session of [undefined, ...sessions]) {
    if (session) trial.ensemble.expire(session);
    // Transactions are dated in whole milliseconds.
    await sleep(5);
  }
  trial.onCall({ method: 'POST', path: '/charges', client: 'ana' });
  const { account, incident } = trialIncident(trial)!.named;
  expect(account.falseBeliefs).toHaveLength(1);
  expect(incident.lost!.ephemeral.session).toBe(sessions[1]);
});
