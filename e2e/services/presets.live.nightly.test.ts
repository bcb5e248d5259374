import { expect, test } from 'vitest';
import { presets, type Preset } from '../../core/machines/lock-service/presets.ts';
import { inTime } from '../servers/in-time.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { cases, presetOf, type Case } from './cases.ts';
import { agreementOf } from './compare.ts';
import { findTools } from './find-tools.ts';
import { runRealTrials, type RealRun } from './real-trials.ts';
import { tableOf } from './table.ts';

const tools = findTools();

/** Time for `inTime` to repeat what was late. */
const timeout = 600_000;

/** A renewal that a busy machine delays loses the lock, so even the order depends on being in time. redlock 5 has 0.5 s to spare. */
const renews = ({ client }: RealRun) => (presets[presetOf(client)] as Preset).renewMs !== undefined;

function expectNone(runs: RealRun[]): void {
  const names = runs.map(({ client, trouble }) => `${client} ${trouble}`).join(', ');
  expect(runs.length, `not as in the machine: ${names}\n${tableOf(runs.map((run) => [run]))}\n`).toBe(0);
}

test('real servers and clients do what the presets do, within a second', { ...needs(tools), timeout }, async () => {
  let open: readonly Case[] = sampleOf(cases, 6);
  await inTime(
    async () => {
      const runs = await runRealTrials(open, tools.found!);
      expect(runs).toHaveLength(open.length);
      expectNone(runs.filter((run) => !renews(run) && !agreementOf(run).order));
      return runs;
    },
    (runs) => {
      const differing = runs.filter((run) => Object.values(agreementOf(run)).includes(false));
      // Only these are run again.
      open = differing;
      expectNone(differing);
    },
  );
});
