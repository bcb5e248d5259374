import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

const [register, sampled] = ['../native/register.js', './sampled.ts'].map(
  (path) => new URL(path, import.meta.url).href,
);
const program = `
  import { sampledSeeds, sampleOf } from '${sampled}';
  console.log(sampleOf([...'abcdefg'], 3).join(''), sampledSeeds(7, 3).join(''));`;

/** The variables are read once, so each setting needs a process. */
function casesWith(sweeps: string | undefined, seed?: string): string {
  const env = { ...process.env, ZOOTROPE_SWEEPS: sweeps, ZOOTROPE_SEED: seed };
  const args = ['--import', register!, '--input-type=module', '--eval', program];
  return execFileSync(process.execPath, args, { env, encoding: 'utf8', stdio: 'pipe' }).trim();
}

test('a runner that is started by hand runs every case', () => {
  expect(casesWith(undefined, '2')).toBe('abcdefg 1234567');
});

test('without a seed the sample is fixed, and consecutive seeds reach every case', () => {
  expect([undefined, '2', '3'].map((seed) => casesWith('sample', seed))).toEqual(['ace 123', 'bdf 456', 'ceg 712']);
});

test('a seed that is no number is refused', () => {
  expect(() => casesWith('sample', 'today')).toThrow('ZOOTROPE_SEED must be a whole number');
});
