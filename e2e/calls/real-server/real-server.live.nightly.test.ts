import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

test('tryCalls and a plain server agree on requests, charges and errors', { timeout: 400_000 }, async ({ signal }) => {
  const { stdout } = await promisify(execFile)(process.execPath, ['e2e/calls/real-server/compare.js'], { signal });
  const results = JSON.parse(stdout) as { name: string; virtual: object; real: object }[];
  expect(results).toHaveLength(219);
  for (const { name, virtual, real } of results) expect.soft(virtual, name).toEqual(real);
});
