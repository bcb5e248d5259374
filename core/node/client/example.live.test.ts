import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { expectToPrintItsComments, plainExamples } from '../fixtures/client-examples.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const server = zookeeper?.split(',')[0] ?? '';
const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
const trace = join(folder, 'ana.ndjson');
afterAll(() => rmSync(folder, { recursive: true }));

test.each(plainExamples)(
  'an example in docs/client.md prints what its comments say: %#',
  needs(anyZooKeeper),
  (example) => expectToPrintItsComments(example, server, folder),
);

test('the trace that the example leaves opens', needs(anyZooKeeper), async () => {
  const { stdout } = await zootrope('open', trace, '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    incidents: [{ path: '/jobs/report', purpose: 'lock', holdings: [{ name: 'ana', end: 'released' }] }],
  });
});
