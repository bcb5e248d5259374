import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import type { Played } from './play.ts';

/** A seed fixes the processes and the faults, but not the timing. So a run that fails is kept, in a folder of test-results. */
export function keep(name: string, recordings: string, { truth, shots, saved }: Played): void {
  const folder = `test-results/${name}`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  cpSync(recordings, `${folder}/recordings`, { recursive: true });
  writeFileSync(`${folder}/truth.json`, JSON.stringify(truth));
  writeFileSync(`${folder}/saved.ndjson`, saved);
  for (const [at, { ndjson }] of shots.entries()) writeFileSync(`${folder}/${at}.ndjson`, ndjson);
}
