/**
 * Installs the system packages of one step of the suite:
 *
 *   node e2e/run.js suite/install.ts STEP
 *
 * Each test can install what it needs by itself, but not safely while others are running. What cannot be installed is left for the
 * tests to report.
 */
import { systemPackages } from './system-packages.ts';

const finders = systemPackages[process.argv[2] ?? ''];
if (!finders) throw new Error(`expected one of these steps: ${Object.keys(systemPackages).join(', ')}`);
for (const find of finders) await find();
