/** The examples of docs/machines.md, in a project that has the built package. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { examples, inspects, nodeIn, root, testExamples } from './fixtures/examples.ts';

const project = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(project, { recursive: true }));
mkdirSync(join(project, 'node_modules'));
symlinkSync(root, join(project, 'node_modules/zootrope'), 'junction');
for (const name of ['xstate', '@statelyai', '@types'])
  symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name), 'junction');

await testExamples(project, examples);

test('the inspector gets the whole statechart, and every state', async () => {
  // The inspector's own adapter replaces the relay, which would open Stately's site.
  const offline = `import { createInspector } from '@statelyai/inspect';
    const createInspectorServer = () => {};
    const createWebSocketInspector = (options) => createInspector({ send: (event) => console.log(JSON.stringify(event)) }, options);`;
  const code = examples
    .find(inspects)!
    .replaceAll(/^import .*@statelyai.*$/gm, '')
    .replace('5000', '5');
  const lines = (await nodeIn(project, '--input-type=module', '--eval', offline + code)).stdout.trim().split('\n');
  const events = lines.map(
    (line) => JSON.parse(line) as { type: string; definition: string; snapshot: { value: unknown } },
  );
  expect(JSON.parse(events[0]!.definition)).toHaveProperty('states.open.states.waiting.after.openTime.target');
  expect(events[0]!.definition).not.toMatch(/\[(Object|Array)\]/);
  const states = events.filter(({ type }) => type === '@xstate.snapshot').map(({ snapshot }) => snapshot.value);
  expect(states).toEqual(['closed', { open: 'waiting' }, { halfOpen: 'unbounded' }]);
});
