import { existsSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { connect } from '../../client.ts';
import { controlPort, controlsOf } from '../trial/control-port.ts';
import { startTrial, testSettings } from '../trial/trial.ts';
import { runPath } from './protocol.ts';
import { createRunFolder } from './run-folder.ts';
import { takeTurn } from './take-turn.ts';

const check = '/report under /lock';
const places = ['no test', 'a hook', 'a test', 'a test without checks', 'after close', 'after the verdict'] as const;

interface Write {
  place: (typeof places)[number];
  /** Ana holds the lock throughout. */
  who: 'ana' | 'bo';
}

/** @returns the failure of the run, and how many of its tests have failed. */
async function play(writes: readonly Write[]): Promise<{ failure: string | undefined; failedTests: number }> {
  const trial = await startTrial({ ...testSettings, tickTimeMs: 2000 }, {});
  const control = await controlPort(0, controlsOf(trial));
  const name = createRunFolder([check, 'POST /charges under /lock']);
  const open = (name: string) => connect(trial.connectString, { name, timeoutMs: 40_000 });
  const clients = { ana: await open('ana'), bo: await open('bo') };
  let failedTests = 0;
  try {
    await (await fetch(control.url + runPath + name)).text();
    await clients.bo.create('/report');
    await clients.ana.lock('/lock');
    for (const { place, who } of writes) {
      const writeIn = async (here: Write['place']) => place === here && clients[who].setData('/report', who);
      await writeIn('no test');
      const hook = await takeTurn(control.url);
      await writeIn('a hook');
      await hook.end(true);
      const turn = await takeTurn(control.url);
      const { zoo } = await turn.open({ check: place === 'a test without checks' ? [] : check });
      await writeIn('a test');
      await writeIn('a test without checks');
      await zoo.close();
      await writeIn('after close');
      const hasFailed = (await zoo.verdict()).status === 'broken';
      await writeIn('after the verdict');
      await turn.end(!hasFailed);
      failedTests += Number(hasFailed);
      // The next turn begins only when the ensemble has recovered.
      await (await takeTurn(control.url)).end(true);
    }
    const file = join(tmpdir(), name, 'failure.txt');
    return { failure: existsSync(file) ? readFileSync(file, 'utf8') : undefined, failedTests };
  } finally {
    rmSync(join(tmpdir(), name), { recursive: true });
    await Promise.all([clients.ana.close(), clients.bo.close(), control.close()]);
    await trial.stop();
  }
}

const write = fc.record({ place: fc.constantFrom(...places), who: fc.constantFrom<Write['who'][]>('ana', 'bo') });
const generated = fc.sample(fc.array(write, { minLength: 2, maxLength: 3 }), { numRuns: sampled(40) });

test('a write without the lock fails its test or else the run, wherever it is', { timeout: 120_000 }, async () => {
  for (const writes of [...places.map((place): Write[] => [{ place, who: 'bo' }]), ...generated]) {
    const unlockedIn = (...some: Write['place'][]) =>
      writes.filter(({ place, who }) => who === 'bo' && some.includes(place)).length;
    const failsRun = unlockedIn('no test', 'a hook', 'after the verdict') > 0;
    expect(await play(writes), JSON.stringify(writes)).toEqual({
      failure: failsRun ? (expect.stringContaining('one write by bo while ana held it') as string) : undefined,
      failedTests: unlockedIn('a test', 'after close'),
    });
  }
});
