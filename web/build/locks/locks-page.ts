import { readFileSync } from 'node:fs';
import { fiveMaps } from '../../../lessons/extras/services/five-maps.ts';
import type { Simulated } from '../../../lessons/extras/services/trials.ts';
import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import { embeddedJson, type PageParts } from '../../html.ts';
import { mapsSvg } from '../../pages/map/picture.ts';
import { cached } from '../generator/cache.ts';
import { resultOf } from '../searches/saved.ts';
import { lockTrials, surveyed } from '../searches/searches.ts';
import type { Targets } from '../target.ts';
import { type Measured, methodHtml, pickerHtml, servicesHtml, summariesHtml } from './prose.ts';
import { tablesHtml } from './tables.ts';

export const lockSteps: Targets = { 'lock-trials': { kind: 'step', make: outcomes } };

export const lockMapsSvg = (): string => mapsSvg(outcomes().atlas);

/** @param root the repository. */
export function locksParts(root: string): PageParts {
  const { simulated, atlas } = outcomes();
  const measured = readMeasured(root);
  return {
    atlas: embeddedJson(atlas),
    picker: pickerHtml(),
    summaries: summariesHtml(simulated),
    tables: tablesHtml(simulated, measured.runs),
    services: servicesHtml(),
    method: methodHtml(measured),
  };
}

function outcomes(): { simulated: Simulated[]; atlas: Atlas } {
  return cached(['lock trials'], undefined, () => {
    const simulated = resultOf(lockTrials);
    return { simulated, atlas: surveyed(fiveMaps(simulated)) };
  });
}

export function readMeasured(root: string): Measured {
  return JSON.parse(readFileSync(`${root}/lessons/extras/services/measured.json`, 'utf8')) as Measured;
}
