/**
 * Records what a release makes of its folder in e2e/fixtures/kept, as what every later release has to do.
 *
 *   node e2e/run.js kept/record.ts RELEASE CHECKOUT [PART]…
 *
 * CHECKOUT is a built checkout of that release. Entries that seen.json already has stay as they are: to record one
 * again, delete its line first.
 */
import { resolve } from 'node:path';
import { parts } from './parts.ts';
import { createProject } from './project.ts';
import { releases, seenBy, writeSeen } from './release.ts';

const [name, checkout, ...chosen] = process.argv.slice(2);
if (name === undefined || checkout === undefined) throw new Error('expected RELEASE CHECKOUT [PART]…; see --help');
const release = releases.find((candidate) => candidate.name === name);
if (!release) throw new Error(`there is no folder e2e/fixtures/kept/${name}`);
const unknown = chosen.find((part) => !(part in parts));
if (unknown !== undefined) throw new Error(`unknown part "${unknown}"; use one of ${Object.keys(parts).join(', ')}`);

const seen = seenBy(release);
for (const [part, probesOf] of Object.entries(parts)) {
  if (chosen.length > 0 && !chosen.includes(part)) continue;
  const project = createProject(release, resolve(checkout));
  try {
    for (const [entry, observe] of await probesOf(release, project)) {
      if (entry in seen) continue;
      seen[entry] = { part, ...(await observe()) };
      writeSeen(release, seen);
      console.log(`${part}: ${entry}`);
    }
  } finally {
    await project.close();
  }
}
