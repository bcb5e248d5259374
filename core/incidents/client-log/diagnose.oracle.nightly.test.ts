/** A diagnosis may say that it can't tell, but never the opposite of what happened to a modelled client. */
import { expect, test } from 'vitest';
import { sampledSeeds } from '../../../e2e/suite/sampled.ts';
import { episodeOf, falseClaims, logCases } from '../fixtures/client-oracle.ts';
import { diagnoseLogs } from './diagnose.ts';

const seeds = sampledSeeds(1000, 96);
const runs = seeds.length;

test(`${runs} runs, whole and damaged, get no false diagnosis`, { timeout: 120_000 }, () => {
  const wrong: string[] = [];
  const counts = { whole: 0, withCause: 0, proven: 0, expired: 0 };
  for (const seed of seeds)
    for (const logCase of logCases(seed)) {
      const { library, damage, files } = logCase;
      for (const judgement of diagnoseLogs(files).flatMap((log) => log.judgement ?? [])) {
        const claims = falseClaims(logCase, judgement);
        const namesIds = library === 'kazoo' ? damage === 'with DEBUG' : damage === 'whole' && library !== 'node';
        if (namesIds && episodeOf(logCase, judgement)?.survived && !judgement.text.includes('survived'))
          claims.push('its survival is not proved');
        wrong.push(...claims.map((claim) => `seed ${seed}, ${library}, ${damage}: ${claim}. ${judgement.text}`));
        if (damage !== 'whole') continue;
        counts.whole++;
        counts.withCause += Number(judgement.whose !== 'unknown');
        counts.proven += Number(judgement.survived === true);
        counts.expired += Number(judgement.expired);
      }
    }
  expect(wrong).toEqual([]);
  expect(counts.whole).toBeGreaterThan(0.95 * runs);
  expect(counts.withCause).toBeGreaterThan(0.6 * runs);
  expect(counts.proven).toBeGreaterThan(0.1 * runs);
  expect(counts.expired).toBeGreaterThan(0.3 * runs);
});
