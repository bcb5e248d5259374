import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { ineffectiveFaults, run } from './index.ts';

/** What each folder may import of core/language, besides itself. */
const stages = { parse: [], build: ['parse'], suggest: ['parse', 'build'] };

const sources = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).filter((file) =>
  /(?<!\.test)\.ts$/.test(file),
);
const stageOf = (file: string) => file.split(/[/\\]/)[0]!;

function stagesImportedBy(file: string): string[] {
  const targets = readFileSync(join(import.meta.dirname, file), 'utf8').matchAll(/'(\.\.?\/[^']+\.ts)'/g);
  const imported = [...targets].map(([, target]) => stageOf(join(dirname(file), target!)));
  return imported.filter((stage) => stage !== '..' && stage !== stageOf(file));
}

test.each(Object.entries(stages))('%s/ imports only earlier stages', (stage, earlier) => {
  const imported = sources.filter((file) => stageOf(file) === stage).flatMap(stagesImportedBy);
  expect(new Set(imported)).toEqual(new Set(earlier));
});

test('only index.ts imports suggest/', () => {
  expect(sources.filter((file) => stagesImportedBy(file).includes('suggest'))).toEqual(['index.ts']);
});

test('a fault is ineffective if the run is the same without it', () => {
  const text = 'ana takes /lock, works 5 s\n2 s: pause ana for 6 s\n100 s: kill ana';
  expect(ineffectiveFaults(text, run(text, { draws: false }))).toEqual([3]);
});
