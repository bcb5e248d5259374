/**
 * Installs the servers and browsers that `npm test` needs; with --all, also those of the long tests:
 *
 *   node e2e/run.js suite/install.ts [--all]
 *
 * Each test can install what it needs by itself, but not safely while others are running. What cannot be installed is left for the
 * tests to report.
 */
import { parseArgs } from 'node:util';
import { findKazooPython } from '../contenders/find-contender.ts';
import { findJUnit } from '../junit/find-junit.ts';
import { findKazoo } from '../kazoo/find-kazoo.ts';
import { findOpenSsl } from '../servers/certificates.ts';
import { findChromium, findFirefox, findHeadlessChromium } from '../servers/find-browsers.ts';
import { findFont } from '../servers/find-font.ts';
import { findPs, findPython } from '../servers/find-program.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';

const { values } = parseArgs({ options: { all: { type: 'boolean' } } });

await findZooKeeper();
findPython();
findKazooPython();
findOpenSsl();
findPs();
findHeadlessChromium();
// Playwright's configuration looks for it, whichever project runs.
findFirefox();

if (values.all) {
  // Imported late, because they load Vite.
  const { findTools } = await import('../services/find-tools.ts');
  const { findLanguages } = await import('../snippets/calls/languages.ts');
  const { findLibraries } = await import('../snippets/zookeeper/libraries.ts');
  for (const find of [findChromium, findFont, findKazoo, findJUnit, findLibraries, findLanguages, findTools]) find();
}
