import { expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';

test('in Mermaid, an arrow from a state to its child starts inside the state', { tags: 'long' }, async () => {
  const { stdout } = await callZootrope('figure', '--machine', 'session', '--format', 'mermaid', '--full-size');
  expect(stdout).toMatch(/"reaching" as (s\d+) {[^}]* as \1any\n.*\1any --> s\d+: link drops/s);
});

test.each(['timeline', 'stage'])('--narrow fits the %s on a phone', async (view) => {
  const { stdout } = await callZootrope('figure', 'two-holders', '--view', view, '--narrow');
  expect(Number(/ width="([\d.]+)"/.exec(stdout)![1])).toBeLessThanOrEqual(360);
});
