/** A headline may say what it assumes or can't tell, but never the opposite of what happened to a modelled lock. */
import { expect, test } from 'vitest';
import { sampledSeeds } from '../../e2e/suite/sampled.ts';
import { falseLockClaims, lockCases, saysAllClear } from './fixtures/lock-oracle.ts';
import { classifyFiles, explainSources, hasHistory, readSources } from './sources.ts';

const seeds = sampledSeeds(1000, 150);

test(`${seeds.length} transaction logs, whole and damaged, get no false headline`, { timeout: 120_000 }, () => {
  const wrong: string[] = [];
  for (const seed of seeds)
    for (const lockCase of lockCases(seed)) {
      const { damage, files, toMs, turns } = lockCase;
      const sources = classifyFiles(files, () => true);
      const history = hasHistory(sources) ? readSources(sources, { path: () => true, toMs }) : undefined;
      const named = history && explainSources(sources, history, { sessionHint: '' }).incidents[0];
      const text = named?.headline.text ?? '';
      const claims = named ? falseLockClaims(lockCase, named, history) : [];
      const isDecided = turns.some(({ isLost }) => isLost) ? text.includes(' lost /x while') : saysAllClear(text);
      if (damage === 'whole' && (!isDecided || text.includes('This assumes'))) claims.push('it can’t tell');
      wrong.push(...claims.map((claim) => `seed ${seed}, ${damage}: ${claim}. ${text}`));
    }
  expect(wrong).toEqual([]);
});
