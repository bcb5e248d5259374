import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type measured from '../../lessons/extras/services/measured.json';
import { trialIds, type TrialId } from '../../lessons/extras/services/trials.ts';
import { writeFormatted } from '../scripts/write-formatted.ts';
import type { RealRun } from './real-trials.ts';

const file = join(import.meta.dirname, '../../lessons/extras/services/measured.json');

interface Entry {
  client: string;
  trouble: string;
  nextMs: (number | null)[];
  toldMs: (number | null)[];
}

const rounded = (ms: number | null) => (ms === null ? null : Math.max(0, 10 * Math.round(ms / 10)));

function entryOf(runs: RealRun[]): Entry {
  const { client, trouble } = runs[0]!;
  const timesOf = (key: 'nextMs' | 'toldMs') => runs.map((run) => rounded(run[key]));
  return { client, trouble, nextMs: timesOf('nextMs'), toldMs: timesOf('toldMs') };
}

/** Replaces the kept measurements of these trials, except those of a cut. @param trials the runs of each trial. */
export function record(trials: RealRun[][], versions: Record<string, string>): void {
  const kept = JSON.parse(readFileSync(file, 'utf8')) as { method: (typeof measured)['method']; runs: Entry[] };
  const fresh = trials
    .filter((runs) => runs.every(({ failure }) => failure === undefined))
    .map(entryOf)
    .filter(({ client, trouble }) => client !== 'etcd-command' && trouble !== 'cut-off');
  const byTrial = new Map([...kept.runs, ...fresh].map((entry) => [`${entry.client} ${entry.trouble}`, entry]));
  const placeOf = ({ trouble }: Entry) => trialIds.indexOf(trouble as TrialId);
  const runs = [...byTrial.values()].sort((a, b) => a.client.localeCompare(b.client, 'en') || placeOf(a) - placeOf(b));
  const date = new Date().toISOString().slice(0, 10);
  const method = { ...kept.method, date, versions: { ...kept.method.versions, ...versions } };
  writeFormatted(file, JSON.stringify({ method, runs }));
}
