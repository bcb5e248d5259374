/** Renders the pages' own components to HTML, so that there is something to read before any script has loaded. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Story } from '../../lessons/kit/story/story.ts';
import { firstParts as incidentParts } from '../pages/incident/prerender.ts';
import { firstBeat } from '../pages/story/prerender.ts';
import { firstParts as writeParts } from '../pages/write/prerender.ts';
import type { Placeholders } from './target.ts';

/** A real lock on a real ZooKeeper, and the logs of the two jobs that wanted it. */
const example = 'core/node/fixtures/two-jobs';
const exampleFiles = { 'version-2/log.1': 'log.1', 'ana.log': 'ana.log', 'ben.log': 'ben.log' };

/** By template: more placeholders, from those that the page's target has made. `root` is the repository. */
export const prerenderers: Readonly<Record<string, (given: Placeholders, root: string) => Placeholders>> = {
  'story.html': (given) => ({ first: firstBeat(JSON.parse(given['story']!) as Story) }),
  'write.html': writeParts,
  'incident.html': (_, root) =>
    incidentParts(
      Object.entries(exampleFiles).map(([name, file]) => ({ name, bytes: readFileSync(join(root, example, file)) })),
    ),
};
