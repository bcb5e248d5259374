/** What the manual's own check can't prove of its examples: that mistakes don't compile, and what the inspector gets. */

import { afterAll, expect, test } from 'vitest';
import { Project } from '../../../e2e/manual/project.ts';
import { readPage } from '../../../e2e/manual/read-page.ts';
import { actorTypeErrors, nodeIn } from './fixtures/user-project.ts';

// Nothing here connects to a server.
const project = new Project('127.0.0.1:1');
afterAll(() => project.remove());

test('the actors are typed, and mistakes are errors', async () => {
  expect(await actorTypeErrors(project.folder)).toBe('');
});

test('the inspector gets the whole statechart, and every state', async () => {
  // The inspector's own adapter replaces the relay, which would open Stately's site.
  const offline = `import { createInspector } from '@statelyai/inspect';
    const createInspectorServer = () => {};
    const createWebSocketInspector = (options) => createInspector({ send: (event) => console.log(JSON.stringify(event)) }, options);`;
  const example = readPage('docs/machines/xstate.md').blocks.find(({ code }) => code.includes('createInspectorServer'));
  const code = example!.code.replaceAll(/^import .*@statelyai.*$/gm, '').replace('5000', '5');
  const lines = (await nodeIn(project.folder, '--input-type=module', '--eval', offline + code)).stdout
    .trim()
    .split('\n');
  const events = lines.map(
    (line) => JSON.parse(line) as { type: string; definition: string; snapshot: { value: unknown } },
  );
  expect(JSON.parse(events[0]!.definition)).toHaveProperty('states.open.states.waiting.after.openTime.target');
  expect(events[0]!.definition).not.toMatch(/\[(Object|Array)\]/);
  const states = events.filter(({ type }) => type === '@xstate.snapshot').map(({ snapshot }) => snapshot.value);
  expect(states).toEqual(['closed', { open: 'waiting' }, { halfOpen: 'unbounded' }]);
});
