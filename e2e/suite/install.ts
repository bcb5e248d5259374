/**
 * Installs the system packages that the long tests need, or with --nightly all that any test needs:
 *
 *   node e2e/run.js suite/install.ts [--nightly]
 *
 * Each test can install what it needs by itself, but not safely while others are running: apt may replace the files of a running
 * JVM. What cannot be installed is left for the tests to report.
 */
import { parseArgs } from 'node:util';
import { findKazooPython } from '../contenders/find-contender.ts';
import { findJUnit } from '../junit/find-junit.ts';
import { findKazoo } from '../kazoo/find-kazoo.ts';
import { findOpenSsl } from '../servers/certificates.ts';
import { findChromium, findHeadlessChromium, findWebKit, installFirefox } from '../servers/find-browsers.ts';
import { findFont } from '../servers/find-font.ts';
import { findGit, findPs, findPython } from '../servers/find-program.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { findTools } from '../services/find-tools.ts';
import { findLanguages } from '../snippets/calls/languages.ts';
import { findLibraries } from '../snippets/zookeeper/libraries.ts';

const long = [findPython, findKazooPython, findPs, findGit, findOpenSsl, findZooKeeper, findHeadlessChromium, findFont];
const nightly = [
  findChromium,
  installFirefox,
  findWebKit,
  findKazoo,
  findJUnit,
  findLibraries,
  findLanguages,
  findTools,
];

const { values } = parseArgs({ options: { nightly: { type: 'boolean' } } });
for (const find of values.nightly ? [...long, ...nightly] : long) await find();
