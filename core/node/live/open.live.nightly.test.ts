/** A lesson on a real server, told again from that server's disk. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { entered } from '../../analysis/facts/steps.ts';
import { zootrope } from '../fixtures/zootrope.ts';
import type { Trace } from '../../trace/record.ts';

/** @returns the run's exit code and, if that is 0, how much later Bo follows Ana by the log than by the trace. */
async function compare(): Promise<{ exit: number | null; apartMs: number }> {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  const ensemble = await startEnsemble();
  try {
    const file = join(folder, 'run.ndjson');
    const knobs = ['sessionTimeoutMs=4000', 'silentFromMs=4000', 'silenceMs=14000'].flatMap((knob) => ['--set', knob]);
    const hosts = ensemble.members.map(({ hostPort }) => hostPort).join(',');
    const { exit } = await zootrope('run', 'two-holders/corrected', ...knobs, '--on', hosts, '--out', file);
    if (exit !== 0) return { exit, apartMs: NaN };
    const [, ...lines] = readFileSync(file, 'utf8').trim().split('\n');
    const records = lines.map((line) => JSON.parse(line) as Trace['records'][number]);
    const gotItMs = ['ana', 'bo'].map((name) => {
      return records.find((record) => record.actor === `${name}/lock` && entered(record, 'lock', 'held'))!.atMs;
    });

    const { stdout } = await zootrope('open', ...ensemble.members.map(({ dataDir }) => dataDir), '--json');
    const { incidents } = JSON.parse(stdout) as {
      incidents: { purpose: string; holdings: { name: string; from: string; end: string }[] }[];
    };
    const { purpose, holdings } = incidents[0]!;
    expect(purpose).toBe('lock');
    expect(holdings.slice(0, 2)).toMatchObject([{ name: 'ana', end: 'expired' }, { name: 'bo' }]);
    const [ana = 0, bo = 0] = holdings.map(({ from }) => Date.parse(from));
    return { exit, apartMs: bo - ana - (gotItMs[1]! - gotItMs[0]!) };
  } finally {
    await ensemble.stop();
    rmSync(folder, { recursive: true });
  }
}

test(
  'the log of three servers tells who held the lock as their clients’ trace does',
  needs(javaZooKeeper),
  async () => {
    const { exit } = await inTime(compare, ({ exit, apartMs }) => {
      // The lesson's claims depend on timing, too.
      expect(exit).toBe(0);
      // A client hears of it somewhat later than the leader.
      expect(Math.abs(apartMs)).toBeLessThan(1000);
    });
    expect(exit).toBe(0);
  },
);
