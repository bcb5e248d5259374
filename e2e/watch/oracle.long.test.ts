/**
 * Real processes run under generated faults, and are recorded as `zootrope watch --on` records them. Everything that their pictures
 * show is compared with the server's own transactions and the processes' own logs.
 *
 * A seed fixes the processes and the faults, but not the timing. So a run that disagrees is kept in test-results/watch-oracle.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { groupBy } from '../../core/collections/group-by.ts';
import { temporaryFolder } from '../../core/node/recording/temporary-folder.ts';
import { readTrace } from '../../core/trace/ndjson.ts';
import { findPosix } from '../servers/find-system-feature.ts';
import { needs } from '../suite/needs.ts';
import { sampled } from '../suite/sampled.ts';
import { judge, type Judgement } from './judge.ts';
import { planOf } from './plan.ts';
import { play, type Played, type Shot } from './play.ts';

const runCount = sampled(200, 10);
/** A run mostly waits. */
const atOnce = 5;
const kinds = ['holder', 'belief', 'false belief', 'overlap', 'expiry', 'try', 'breaker', 'freeze', 'death'];

interface Run extends Played {
  seed: number;
  judged: (Judgement & Shot)[];
}

async function runOf(seed: number): Promise<Run> {
  // On a disk the recorder writes asynchronously, as it does wherever the system has no folder in memory.
  const folder = seed % 5 === 3 ? mkdtempSync(join(tmpdir(), 'zootrope-')) : temporaryFolder();
  try {
    const { truth, shots } = await play(planOf(seed), folder);
    const judged = shots.map((shot) => ({ ...shot, ...judge(readTrace(shot.ndjson), truth, shot.path, shot.isLive) }));
    if (judged.some(({ disagreements }) => disagreements.length > 0)) keep(seed, folder, { truth, shots });
    return { seed, truth, shots, judged };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function keep(seed: number, recordings: string, { truth, shots }: Played): void {
  const folder = `test-results/watch-oracle/${seed}`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  cpSync(recordings, `${folder}/recordings`, { recursive: true });
  writeFileSync(`${folder}/truth.json`, JSON.stringify(truth));
  for (const [at, { ndjson }] of shots.entries()) writeFileSync(`${folder}/${at}.ndjson`, ndjson);
}

describe(`in ${runCount} runs of real processes under faults`, needs(findPosix()), () => {
  const runs: Run[] = [];
  const saved = () => runs.flatMap(({ judged }) => judged.filter(({ isLive }) => !isLive));

  beforeAll(async () => {
    const seeds = Array.from({ length: runCount }, (_, seed) => seed).values();
    const worker = async () => {
      for (const seed of seeds) runs.push(await runOf(seed));
    };
    await Promise.all(Array.from({ length: atOnce }, worker));
  }, 1_800_000);

  test('the pictures invent nothing and miss nothing', () => {
    const found = runs.flatMap(({ seed, judged }) =>
      judged.flatMap(({ disagreements }, at) => disagreements.map((text) => `seed ${seed}, picture ${at}: ${text}`)),
    );
    expect(found).toEqual([]);
  });

  test('every kind of fact occurs, and few facts are unknown', () => {
    const agreed = saved().flatMap((judged) => judged.agreed);
    const unknown = saved().flatMap((judged) => judged.unknown);
    const agreedBy = groupBy(agreed, ({ kind }) => kind);
    const counts = kinds.map((kind) => {
      return { kind, agreed: agreedBy.get(kind)?.length ?? 0, unknown: unknown.filter((each) => each === kind).length };
    });
    console.log(counts.map((count) => `${count.kind}: ${count.agreed} agreed, ${count.unknown} unknown`).join('\n'));
    expect(counts.filter((count) => count.agreed === 0)).toEqual([]);
    const said = agreed.map(({ what }) => what).join('\n');
    for (const words of [' try 2 ', ' failed', ' timedOut', ' cancelled', ' rejected', ' open', ' half-open'])
      expect(said).toContain(words);
    expect(saved().some(({ isTrimmed }) => isTrimmed)).toBe(true);
    // Without this, a picture that drew one long gap would pass.
    expect(unknown.length).toBeLessThan(agreed.length / 10);
  });

  const swapNames = (text: string) => text.replace(/"(ana|bo)\b/g, (_, name) => (name === 'ana' ? '"bo' : '"ana'));
  const shiftBy = (ms: number) => (text: string) =>
    text.replace(/(?<="zeroMs":)[\d.]+/, (zeroMs) => String(Number(zeroMs) + ms));

  test.for<[string, (ndjson: string) => string, RegExp]>([
    ['two processes with each other’s names', swapNames, /invented holder/],
    ['everything 20 ms early', shiftBy(-20), /invented holder/],
    ['everything 20 ms late', shiftBy(20), /invented try/],
    ['an expiry left out', (text) => text.replaceAll('"change":"expired"', '"change":"closed"'), /missed expiry/],
    ['a wrong try number', (text) => text.replaceAll('"attempt":2', '"attempt":3'), /invented try: \w+ try 3/],
    [
      'a failure drawn as a success',
      (text) => text.replaceAll('"outcome":{"type":"failed"', '"outcome":{"type":"succeeded"'),
      /invented try: .* succeeded/,
    ],
    [
      'a breaker that never opens',
      (text) => text.replace(/"to":"open[\w.]*"/g, '"to":"closed"'),
      /missed breaker: \w+ open/,
    ],
    [
      'a belief that outlasts its release',
      (text) => text.replaceAll('"to":"releasing"', '"to":"held"'),
      /invented belief/,
    ],
    ['a death drawn as a freeze', (text) => text.replaceAll('"type":"kill"', '"type":"pause"'), /missed death/],
    ['a freeze left out', (text) => text.replaceAll('"type":"pause"', '"type":"none"'), /missed freeze/],
  ])('the oracle notices %s', ([, spoil, complaint]) => {
    const isNoticed = ({ truth, shots }: Run) => {
      const { ndjson, path } = shots.at(-1)!;
      return judge(readTrace(spoil(ndjson)), truth, path, false).disagreements.some((text) => complaint.test(text));
    };
    expect(runs.some(isNoticed)).toBe(true);
  });
});
