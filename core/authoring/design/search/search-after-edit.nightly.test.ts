import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { designOf } from '../fixtures/design-of.ts';
import { searchOf } from '../fixtures/search-of.ts';
import { keepCounterexample, replayCounterexample } from './replay.ts';
import { searchAfterEdit } from './search-after-edit.ts';

const source = readFileSync(new URL('../../../../docs/examples/designs/fenced-writes.js', import.meta.url), 'utf8');
let original: ReturnType<typeof searchOf> | undefined;

test.each([
  ['a session of five minutes', source.replace("'10s'", "'5min'")],
  ['no work between the read and the write', source.replace(/.*sleep.*/, '')],
])('%s survives the freeze that broke the ledger, but not another', async (_dodge, dodged) => {
  const { counterexample } = await (original ??= searchOf(source));
  const kept = keepCounterexample(await designOf(source), counterexample!);
  const design = await designOf(dodged);
  expect(replayCounterexample(design, kept)?.outcome).toBe('survives');
  const steps = searchAfterEdit(design, kept);
  let step = steps.next();
  while (!step.done) step = steps.next();
  const { heading, lines } = step.value.counterexample!;
  expect(heading).toMatch(/^It breaks if Worker A freezes/);
  expect((await designOf([dodged, ...lines].join('\n'))).findings).toMatchObject([{ kind: 'claim' }]);
});
