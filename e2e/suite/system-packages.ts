/** What the tests need from the system. Each function looks for one thing, and installs it if it may. */
import { findKazooPython } from '../contenders/find-contender.ts';
import { findJUnit } from '../junit/find-junit.ts';
import { findKazoo } from '../kazoo/find-kazoo.ts';
import { findOpenSsl } from '../servers/certificates.ts';
import { findChromium, findHeadlessChromium, findWebKit, installFirefox } from '../servers/find-browsers.ts';
import { findFont } from '../servers/find-font.ts';
import { findGit, findPs, findPython } from '../servers/find-program.ts';
import { findZooKeeper } from '../servers/find-zookeeper.ts';

/** By the step that installs them. */
export const systemPackages: Readonly<Record<string, readonly (() => unknown)[]>> = {
  'unit-packages': [findPython, findKazooPython, findPs],
  packages: [findZooKeeper, findOpenSsl, findHeadlessChromium],
  'more-packages': [
    findGit,
    findChromium,
    findFont,
    findKazoo,
    findJUnit,
    // Imported late, because they load Vite.
    async () => (await import('../snippets/zookeeper/libraries.ts')).findLibraries(),
    async () => (await import('../snippets/calls/languages.ts')).findLanguages(),
    async () => (await import('../services/find-tools.ts')).findTools(),
  ],
  browsers: [installFirefox, findWebKit],
};
