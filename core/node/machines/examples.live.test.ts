/** The examples of docs/machines.md, in a project that has the built package. */

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { servePage } from '../../../e2e/servers/serve-page.ts';

const root = join(import.meta.dirname, '../../..');
const page = readFileSync(join(root, 'docs/machines.md'), 'utf8');
const examples = [...page.matchAll(/```js\n(.*?)```/gs)].map(([, code = '']) => code);

const project = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(project, { recursive: true }));
mkdirSync(join(project, 'node_modules'));
symlinkSync(root, join(project, 'node_modules/zootrope'));
for (const name of ['xstate', '@statelyai', '@types'])
  symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name));

const site = await servePage({ '/quote': '42' }, '');
afterAll(() => site.close());

const node = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd: project, timeout: 120_000 });
const run = (code: string) => node('--input-type=module', '--eval', code);
const inspects = (code: string) => code.includes('@statelyai/inspect');

test.for(examples.filter((code) => !inspects(code)))(
  'example %# prints what its comments say, and exits',
  async (code, { skip }) => {
    if (code.includes('sessionOn') && !zookeeper) skip();
    const expected = [...code.matchAll(/console\.log.* \/\/ (.*)$/gm)].map(([, line]) => `${line}\n`);
    expect(expected).not.toEqual([]);
    expect(
      await run(code.replace('127.0.0.1:2181', zookeeper ?? '').replace('http://localhost:3000', site.origin)),
    ).toEqual({
      stdout: expected.join(''),
      stderr: '',
    });
  },
);

test('the inspector gets the whole statechart, and every state', async () => {
  // The inspector's own adapter replaces the relay, which would open Stately's site.
  const offline = `import { createInspector } from '@statelyai/inspect';
    const createInspectorServer = () => {};
    const createWebSocketInspector = (options) => createInspector({ send: (event) => console.log(JSON.stringify(event)) }, options);`;
  const code = examples
    .find(inspects)!
    .replaceAll(/^import .*@statelyai.*$/gm, '')
    .replace('5000', '5');
  const lines = (await run(offline + code)).stdout.trim().split('\n');
  const events = lines.map(
    (line) => JSON.parse(line) as { type: string; definition: string; snapshot: { value: unknown } },
  );
  expect(JSON.parse(events[0]!.definition)).toHaveProperty('states.open.states.waiting.after.openTime.target');
  expect(events[0]!.definition).not.toMatch(/\[(Object|Array)\]/);
  const states = events.filter(({ type }) => type === '@xstate.snapshot').map(({ snapshot }) => snapshot.value);
  expect(states).toEqual(['closed', { open: 'waiting' }, { halfOpen: 'unbounded' }]);
});

test('the examples are strict TypeScript, and mistakes are not', async () => {
  const mistakes = `import { createActor } from 'xstate';
    import { breakerMachine, withClock } from 'zootrope/machines';
    // @ts-expect-error
    const breaker = createActor(withClock(breakerMachine), { input: { name: 'no rules' } });
    // @ts-expect-error
    breaker.send({ type: 'call' });
    // @ts-expect-error
    breaker.getSnapshot().matches('ajar');`;
  const files = [...examples, mistakes].map((code, index) => {
    writeFileSync(join(project, `${index}.mts`), code);
    return `${index}.mts`;
  });
  const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
  const flags = '--noEmit --strict --module nodenext --target esnext --types node'.split(' ');
  const result = await node(tsc, ...flags, ...files).catch((error: unknown) => (error as { stdout: string }).stdout);
  expect(result).toEqual({ stdout: '', stderr: '' });
});

test('the page installs the version of XState that the package depends on', () => {
  const { version } = JSON.parse(readFileSync(join(root, 'node_modules/xstate/package.json'), 'utf8')) as {
    version: string;
  };
  expect(page).toContain(`xstate@${version}\n`);
});
