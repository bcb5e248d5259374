import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readTrace } from '../../trace/ndjson.ts';
import type { Draft } from '../../trace/record.ts';
import { traceWriter } from './trace-writer.ts';

const step: Draft = {
  atMs: 0,
  actor: 'lock',
  kind: 'step',
  cause: null,
  event: { type: 'acquire' },
  from: 'idle',
  to: 'joining.entering',
  effects: [],
};

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('what a client keeps is a trace, in which each recipe has an address of its own', () => {
  const file = join(folder, 'ana.ndjson');
  const trace = traceWriter(file);
  trace.connected({ sessionId: '0x1', timeoutMs: 4000 });
  trace.recipe()([step, { ...step, cause: 0 }]);
  trace.recipe()([step]);
  const { records } = readTrace(readFileSync(file, 'utf8'));
  expect(records.map(({ actor, cause }) => [actor, cause])).toEqual([
    ['session', null],
    ['1/lock', null],
    ['1/lock', 1],
    ['2/lock', null],
  ]);
});

test('a machine’s values stay out of the file', () => {
  const file = join(folder, 'ana.ndjson');
  traceWriter(file).recipe()([{ ...step, values: { value: 'secret' } }]);
  expect(readFileSync(file, 'utf8')).toContain('joining.entering');
  expect(readFileSync(file, 'utf8')).not.toContain('secret');
});

test('a trace that cannot be written any more ends with a warning, and the client continues', async () => {
  const file = join(folder, 'ana.ndjson');
  const record = traceWriter(file).recipe();
  rmSync(file);
  mkdirSync(file);
  const warned = once(process, 'warning');
  record([step]);
  record([step]);
  expect(await warned).toMatchObject([
    { message: expect.stringContaining(`the trace in ${file} ends here`) as string },
  ]);
});
