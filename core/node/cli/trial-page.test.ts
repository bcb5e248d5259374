import { expect, test } from 'vitest';
import { connect } from '../client.ts';
import { readFault } from '../serve/trial/fault-script.ts';
import { startTrial } from '../serve/trial/trial.ts';
import { trialPage } from './report-trial.ts';

test('a lock that nobody lost is drawn too, with the faults that happened', async () => {
  const settings = { host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 } as const;
  const trial = await startTrial(settings, { faults: [readFault('when ana holds /lock: cut client-2', [])] });
  expect(trialPage(trial)).toBeUndefined();
  const [ana, bo] = [await connect(trial.connectString), await connect(trial.connectString)];
  await ana.create('/lock');
  await ana.create('/lock/x-lock-', 'ana', { mode: 'ephemeralSequential' });
  const page = trialPage(trial);
  expect(page).toContain('<p>ana holds /lock when the log ends. No holder’s session expired.</p>');
  expect(page).toMatch(/Fault at [\d:.]+: when ana holds \/lock: cut client-2\./);
  await Promise.all([ana.close(), bo.close()]);
  await trial.stop();
});
