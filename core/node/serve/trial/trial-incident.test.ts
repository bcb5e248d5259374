import { expect, test } from 'vitest';
import { virtualTrial } from './fixtures/virtual-trial.ts';
import { trialIncident } from './trial-incident.ts';
import { trialReport } from './trial-report.ts';
import { reviewTrial } from './trial-verdict.ts';

/** These clients join the line for two permits, a second apart. */
async function gateWith(...names: string[]) {
  const trial = await virtualTrial('POST /charges under /gate');
  for (const [at, name] of names.entries()) {
    const client = trial.connect(name);
    if (at === 0) client.ask({ op: 'create', path: '/gate', data: '', mode: 'persistent' });
    client.ask({ op: 'create', path: `/gate/${at}-lease-of-2-lock-`, data: '', mode: 'ephemeralSequential' });
    trial.wait(1000);
  }
  const sessions = trial.observer.sessions();
  const expire = (at: number) => {
    trial.ensemble!.expire(sessions[at]!);
    trial.wait(1000);
  };
  const send = (client: string) => trial.onCall({ method: 'POST', path: '/charges', client });
  return { trial, sessions, expire, send };
}

test('a late request is put down to the last permit that its client lost', async () => {
  const { trial, sessions, expire, send } = await gateWith('ana', 'ana');
  [0, 1].forEach(expire);
  send('ana');
  const { account, incident } = trialIncident(trial)!.named;
  expect(account.falseBeliefs).toHaveLength(1);
  expect(incident.lost!.ephemeral.session).toBe(sessions[1]);
});

test('a test’s figure names and draws every holder, even one whose turn began long before', async () => {
  const { trial, expire, send } = await gateWith('w1', 'w2', 'w3');
  expire(0);
  for (let count = 0; count < 20; count++) send('w3');
  send('w1');
  const { svg } = trialReport(trial, reviewTrial(trial).verdict, { startedAtMs: Date.now() });
  const words = svg!.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ');
  expect(words).toContain('after it had lost its permit (its session expired), while w2 and w3 each held a permit');
  expect(words).toContain('w1 wrongly believed for at least 1 s that it held a permit of /gate.');
  expect(svg!.match(/>Holds \/gate</g)).toHaveLength(3);
});
