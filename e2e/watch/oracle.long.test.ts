/**
 * Real processes run under generated faults, and are recorded as `zootrope watch --on` records them. Everything that their pictures
 * show is compared with the server's own transactions and the processes' own logs.
 *
 * A seed fixes the processes and the faults, but not the timing. So a run that disagrees is kept in test-results/watch-oracle.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../core/node/recording/temporary-folder.ts';
import { readTrace } from '../../core/trace/ndjson.ts';
import { findPosix } from '../servers/find-system-feature.ts';
import { needs } from '../suite/needs.ts';
import { isSampled, sampleOf } from '../suite/sampled.ts';
import { judge, type Judgement } from './judge.ts';
import { keep } from './keep.ts';
import { planOf } from './plan.ts';
import { play, type Played, type Shot } from './play.ts';
import { witnessedServer } from './witnessed-server.ts';

/** Ten seeds in a row begin with every kind of fault, and one of them has a trimmed history. */
const rows = Array.from({ length: 20 }, (_, row) => Array.from({ length: 10 }, (_, at) => 10 * row + at));
/** A run mostly waits. */
const atOnce = 5;
const kinds = ['holder', 'belief', 'false belief', 'overlap', 'expiry', 'try', 'breaker', 'freeze', 'death'];
const phrases = [' try 2 ', ' failed', ' timedOut', ' cancelled', ' rejected', ' open', ' half-open'];

interface Run extends Played {
  seed: number;
  judged: (Judgement & Shot)[];
}

async function runOf(seed: number): Promise<Run> {
  // On a disk the recorder writes asynchronously, as it does wherever the system has no folder in memory.
  const folder = seed % 5 === 3 ? mkdtempSync(join(tmpdir(), 'zootrope-')) : temporaryFolder();
  try {
    const played = await play(planOf(seed), { server: await witnessedServer(), recordings: folder });
    const { truth, shots } = played;
    const judged = shots.map((shot) => ({ ...shot, ...judge(readTrace(shot.ndjson), truth, shot.path, shot.isLive) }));
    if (judged.some(({ disagreements }) => disagreements.length > 0)) keep(`watch-oracle/${seed}`, folder, played);
    return { ...played, seed, judged };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const swapNames = (text: string) => text.replace(/"(ana|bo)\b/g, (_, name) => (name === 'ana' ? '"bo' : '"ana'));
const shiftBy = (ms: number) => (text: string) =>
  text.replace(/(?<="zeroMs":)[\d.]+/, (zeroMs) => String(Number(zeroMs) + ms));

/** A mistake, how to put it into a trace, and what the oracle has to say about it. */
type Mistake = [name: string, spoil: (ndjson: string) => string, complaint: RegExp];

const mistakes: Mistake[] = [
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
];

function isNoticed([, spoil, complaint]: Mistake, runs: readonly Run[]): boolean {
  return runs.some(({ truth, shots }) => {
    const { ndjson, path } = shots.at(-1)!;
    return judge(readTrace(spoil(ndjson)), truth, path, false).disagreements.some((text) => complaint.test(text));
  });
}

const savedIn = (runs: readonly Run[]) => runs.flatMap(({ judged }) => judged.filter(({ isLive }) => !isLive));

/** @returns what has to occur in some picture, and hasn't. */
function lackingIn(runs: readonly Run[]): string[] {
  const agreed = savedIn(runs).flatMap((judged) => judged.agreed);
  return [
    ...kinds.filter((kind) => !agreed.some((fact) => fact.kind === kind)),
    ...phrases.filter((phrase) => !agreed.some(({ what }) => what.includes(phrase))),
    ...(savedIn(runs).some(({ isTrimmed }) => isTrimmed) ? [] : ['a trimmed history']),
  ];
}

describe('in runs of real processes under faults', needs(findPosix()), () => {
  const runs: Run[] = [];

  // On a busy machine, a fault can miss the moment at which it does harm. So a sample takes further rows while it lacks something.
  beforeAll(async () => {
    for (const row of sampleOf(rows, 4)) {
      const seeds = row.values();
      const worker = async () => {
        for (const seed of seeds) runs.push(await runOf(seed));
      };
      await Promise.all(Array.from({ length: atOnce }, worker));
      if (isSampled && lackingIn(runs).length === 0 && mistakes.every((mistake) => isNoticed(mistake, runs))) break;
    }
  }, 1_800_000);

  test('the pictures invent nothing and miss nothing', () => {
    const found = runs.flatMap(({ seed, judged }) =>
      judged.flatMap(({ disagreements }, at) => disagreements.map((text) => `seed ${seed}, picture ${at}: ${text}`)),
    );
    expect(found).toEqual([]);
  });

  test('every kind of fact occurs, and few facts are unknown', () => {
    const agreed = savedIn(runs).flatMap((judged) => judged.agreed);
    const unknown = savedIn(runs).flatMap((judged) => judged.unknown);
    const counts = kinds.map((kind) => {
      const agreedCount = agreed.filter((fact) => fact.kind === kind).length;
      return `${kind}: ${agreedCount} agreed, ${unknown.filter((each) => each === kind).length} unknown`;
    });
    console.log([`${runs.length} runs`, ...counts].join('\n'));
    expect(lackingIn(runs)).toEqual([]);
    // Without this, a picture that drew one long gap would pass.
    expect(unknown.length).toBeLessThan(agreed.length / 10);
  });

  test.for(mistakes)('the oracle notices %s', (mistake) => {
    expect(isNoticed(mistake, runs)).toBe(true);
  });
});
