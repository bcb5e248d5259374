/**
 * Installs the system packages of the unit tests, of `npm test`, or of all tests:
 *
 *   node e2e/run.js suite/install.ts unit|quick|all
 *
 * Each test can install what it needs by itself, but not safely while others are running. What cannot be installed is left for the
 * tests to report.
 */
import { findKazooPython } from '../contenders/find-contender.ts';
import { findJUnit } from '../junit/find-junit.ts';
import { findKazoo } from '../kazoo/find-kazoo.ts';
import { findOpenSsl } from '../servers/certificates.ts';
import { findChromium, findHeadlessChromium, findWebKit, installFirefox } from '../servers/find-browsers.ts';
import { findFont } from '../servers/find-font.ts';
import { findPs, findPython } from '../servers/find-program.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';

const [tests] = process.argv.slice(2);

findPython();
findKazooPython();
findPs();

if (tests !== 'unit') {
  await findZooKeeper();
  findOpenSsl();
  findHeadlessChromium();
}

if (tests === 'all') {
  installFirefox();
  findWebKit();
  // Imported late, because they load Vite.
  const { findTools } = await import('../services/find-tools.ts');
  const { findLanguages } = await import('../snippets/calls/languages.ts');
  const { findLibraries } = await import('../snippets/zookeeper/libraries.ts');
  for (const find of [findChromium, findFont, findKazoo, findJUnit, findLibraries, findLanguages, findTools]) find();
}
