/** Every stored trace is drawn by `zootrope figure`, and opens on the site's trace page, whether or not it still replays. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { globSync } from 'tinyglobby';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../../core/node/fixtures/call-zootrope.ts';
import { readHeader, readTrace } from '../../core/trace/ndjson.ts';
import type { Trace } from '../../core/trace/record.ts';
import { mustReplay } from '../../core/trace/replay-rule.ts';
import { readLessonTrace } from '../../web/pages/trace/read-lesson-trace.ts';
import { readRecording } from '../../web/pages/trace/read-recording.ts';
import { readTextTrace } from '../../web/pages/trace/read-text-trace.ts';
import { sampleOf } from '../suite/sampled.ts';
import { tierIn } from './tier-in.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'zootrope-traces-'));
afterAll(() => rmSync(folder, { recursive: true }));

const traces = globSync(['e2e/fixtures/kept/*/traces/*', '{core/authoring,core/embedding,lessons}/**/*.ndjson{,.gz}'], {
  cwd: root,
})
  .sort()
  .map((name) => {
    const bytes = readFileSync(join(root, name));
    const text = String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes);
    return { name, text, header: readHeader(text.slice(0, text.indexOf('\n'))) };
  });
/** An exercise's trace has never had a figure. command-line.long.test.ts checks it, like every other trace. */
const drawable = traces.filter(({ header }) => !header.program);

async function openOnSite(trace: Trace) {
  if (trace.header.cast) return readRecording(trace);
  return (trace.header.text === undefined ? await readLessonTrace(trace) : readTextTrace(trace)).opened;
}

test('a release’s traces name this version only if the changelog has nothing since that release', () => {
  expect(traces.length).toBeGreaterThan(100);
  const [, newest] = /^## (\S+)/m.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))!;
  const own = traces.filter(({ name, header }) => name.startsWith('e2e/') && mustReplay(header));
  const outdated = own.filter(({ header }) => header.writtenBy !== newest).map(({ name }) => name);
  expect(outdated, 'raise the version in package.json and core/trace/record.ts').toEqual([]);
});

const sample = sampleOf(drawable);

for (const trace of drawable)
  test(`${trace.name} is drawn`, tierIn(sample, trace), async () => {
    const { text, header } = trace;
    const file = join(folder, 'stored.ndjson');
    writeFileSync(file, text);
    expect(await callZootrope('figure', file)).toMatchObject({ exit: 0, stdout: expect.stringContaining('<svg') });
    // The site opens a design's trace with the same code as the command line.
    if (header.design) return;
    const opened = await openOnSite(readTrace(text));
    expect(opened.recorded.stage.steps).not.toEqual([]);
    expect(opened.recorded.figure.lanes).not.toEqual([]);
  });
