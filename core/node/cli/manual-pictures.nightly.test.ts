/** The gallery's designs. `npx vitest run manual-pictures --update` redraws their counterexamples. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { designSequence } from '../../authoring/design/diagram/design-sequence.ts';
import { designOf } from '../../authoring/design/fixtures/design-of.ts';
import { searchOf } from '../../authoring/design/fixtures/search-of.ts';
import { keepCounterexample, replayCounterexample } from '../../authoring/design/search/replay.ts';
import { renderSequence } from './render-sequence.ts';

const docs = join(import.meta.dirname, '../../../docs');
const sections = readFileSync(join(docs, 'gallery.md'), 'utf8').split(/^#+ /m);
const files = readdirSync(join(docs, 'examples/designs')).filter((file) => file.endsWith('.js'));

/** Each hunk replaces or extends one line, whatever its indentation. */
function patched(source: string, diff: string): string {
  return diff.split('\n@@\n').reduce((code, hunk) => {
    const without = (sign: string) =>
      hunk
        .split('\n')
        .flatMap((line) => (line.startsWith(sign) ? [] : line.slice(1)))
        .join('\n');
    expect(code).toContain(without('+'));
    return code.replace(without('+'), without('-'));
  }, source);
}

test.each(sampleOf(files, 3))('%s passes as written, breaks as drawn, and survives with its fix', async (file) => {
  const source = readFileSync(join(docs, 'examples/designs', file), 'utf8');
  const section = sections.find((text) => text.includes(`(examples/designs/${file})`)) ?? '';
  const { findings, warnings } = await designOf(source);
  expect([...findings, ...warnings]).toEqual([]);
  const picture = `gallery/design-${basename(file, '.js')}.svg`;
  expect(section).toContain(`(${picture})`);
  const broken = await searchOf(source);
  const { run, heading } = broken.counterexample!;
  await expect(renderSequence(designSequence([run], heading), 'svg', {})).toMatchFileSnapshot(join(docs, picture));

  const [, diff] = /```diff\n(.*?)\n```/s.exec(section)!;
  const kept = keepCounterexample(await designOf(source), broken.counterexample!);
  const replayed = async (code: string) => replayCounterexample(await designOf(code), kept)?.outcome;
  expect([await replayed(`// Fixed\n${source}`), await replayed(patched(source, diff!))]).toEqual([
    'breaks',
    'survives',
  ]);
  // Limitation: whole searches take over a minute together, so each stops soon after it has passed the original bug.
  const fixed = await searchOf(patched(source, diff!), broken.runs + 200);
  expect(fixed.counterexample?.heading).toBeUndefined();
});
