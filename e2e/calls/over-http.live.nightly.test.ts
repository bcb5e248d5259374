import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import type { CallsResult } from '../../core/node/calls/result.ts';

test('virtual time and HTTP give the same verdicts on real libraries', { timeout: 300_000 }, async ({ signal }) => {
  const { stdout } = await promisify(execFile)(process.execPath, ['e2e/calls/over-http.js'], { signal });
  const results = JSON.parse(stdout) as { name: string; expected: string; virtual: CallsResult; http: CallsResult }[];
  expect(results).toHaveLength(15);
  for (const { name, expected, virtual, http } of results)
    expect.soft([virtual.status, http.status], `${name}: ${virtual.why} | ${http.why}`).toEqual([expected, expected]);
});
