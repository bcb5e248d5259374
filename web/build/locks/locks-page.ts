import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import { fiveMaps } from '../../../lessons/extras/services/five-maps.ts';
import { type Simulated, simulateTrials, type TrialRuns } from '../../../lessons/extras/services/trials.ts';
import { mapsSvg } from '../../pages/map/picture.ts';
import { cached } from '../generator/cache.ts';
import { headTags } from '../previews/link-previews.ts';
import { rasterize } from '../previews/rasterize.ts';
import type { Placeholders, Targets } from '../target.ts';
import { dataIn } from '../html.ts';
import { methodHtml, pickerHtml, servicesHtml, summariesHtml } from './prose.ts';
import { tablesHtml } from './tables.ts';
import { readFileSync } from 'node:fs';

const head = {
  name: 'locks',
  title: 'Which lock? Redis, etcd, Kubernetes, PostgreSQL and ZooKeeper · Zootrope',
  heading: 'A lock watches a clock, a thread or a connection. Never the work.',
  description:
    'Look up your client: when the next one gets the lock, when the old holder finds out, and what a restart or a failover does. Every time opens its run.',
};

/** `locks.html`, and the picture of its link. @param root the repository. */
export function locksTargets(root: string): Targets {
  const needs = ['lock-trials'];
  return {
    'lock-trials': { kind: 'step', make: outcomes },
    'locks.html': { kind: 'page', template: 'locks.html', needs, make: () => locksPage(root) },
    'locks.png': { kind: 'file', needs, make: () => rasterize(root, mapsSvg(outcomes().atlas)) },
  };
}

function locksPage(root: string): Placeholders {
  const { simulated, atlas } = outcomes();
  const measured = readMeasured(root);
  return {
    head: headTags(head),
    atlas: dataIn(atlas),
    picker: pickerHtml(),
    summaries: summariesHtml(simulated),
    tables: tablesHtml(simulated, measured.runs),
    services: servicesHtml(),
    method: methodHtml(measured),
  };
}

function outcomes(): { simulated: Simulated[]; atlas: Atlas } {
  return cached(['lock trials'], undefined, () => {
    const simulated = simulateTrials();
    return { simulated, atlas: fiveMaps(simulated) };
  });
}

/** The trials on real servers. */
export interface Measured {
  method: { date: string; machine: string; versions: Record<string, string> };
  runs: TrialRuns[];
}

/** @param root the repository. */
export function readMeasured(root: string): Measured {
  return JSON.parse(readFileSync(`${root}/lessons/extras/services/measured.json`, 'utf8')) as Measured;
}
