import { expect, test } from 'vitest';
import { zootrope } from '../fixtures/zootrope.ts';

test('at full size, a thousand workers finish a hundred thousand tasks', async () => {
  const { exit, stdout } = await zootrope('run', 'thundering-herd', '--full-size', '--json');
  expect(exit).toBe(0);
  const { claims } = JSON.parse(stdout) as { claims: { id: string; verdict: string; measured: number }[] };
  const found = Object.fromEntries(claims.map((claim) => [claim.id, claim]));
  expect(found['all-done']).toMatchObject({ verdict: 'holds', measured: 100_000 });
  expect(found['granted']).toMatchObject({ verdict: 'holds', measured: 40_000 });
  expect(found['few-in-vain']!.measured).toBeGreaterThan(1000);
}, 900_000);
