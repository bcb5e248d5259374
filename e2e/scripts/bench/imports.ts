import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { bundleOf } from '../../built/bundle-of.ts';
import { markdownTable } from './markdown-table.ts';
import { interleaved } from './rounds.ts';
import { root } from './site.ts';

const installed = createRequire(join(root, 'e2e/package.json')).resolve;
const machines = join(root, 'dist/core/node/machines/index.js');

/** What one import adds to a bundle, and the CPU time that Node takes to load its module without a bundler. */
export async function benchImports(rounds: number, progress: (line: string) => void) {
  const imports: [title: string, path: string, name: string][] = [
    ['retry', machines, 'retry'],
    ['circuitBreaker', machines, 'circuitBreaker'],
    ['cockatiel, retry', installed('cockatiel'), 'retry'],
    ['opossum', installed('opossum'), 'default'],
    ['connect', join(root, 'dist/core/node/client.js'), 'connect'],
    ['node-zookeeper-client', installed('node-zookeeper-client'), 'createClient'],
  ];
  const contestants = Object.fromEntries(imports.map(([, path]) => [path, () => Promise.resolve(importMs(path))]));
  const times = await interleaved(contestants, rounds, progress);
  const rows: string[][] = [];
  for (const [title, path, name] of imports) {
    const kilobytes = gzipSync(await bundleOf(path, name)).length / 1000;
    rows.push([title, `${kilobytes.toFixed(1)} kB`, `${times[path]!.median.toFixed(0)} ms`]);
  }
  return { summary: markdownTable(['import', 'bundled and gzipped', 'CPU time, unbundled'], rows) };
}

function importMs(path: string): number {
  const program = `
    const before = process.cpuUsage();
    await import(${JSON.stringify(pathToFileURL(path).href)});
    const { user, system } = process.cpuUsage(before);
    console.log(String((user + system) / 1000));`;
  return Number(execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' }));
}
