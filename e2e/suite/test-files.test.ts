/** A test that no runner picks up passes for ever, so every test file must belong to exactly one project. */
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { projects as configured } from '../../vitest.config.ts';
import { choicesIn } from './glob-choices.ts';
import { quickTests } from './quick-tests.ts';

interface Project {
  name: string;
  include: string[];
  exclude: string[];
}

const cwd = join(import.meta.dirname, '../..');
const projects = configured.map((project) => project.test as Project);
const filesOf = new Map(
  projects.map(({ name, include, exclude }) => [name, globSync(include, { cwd, ignore: exclude })]),
);

/** The last two hold users' projects, which other tests copy and run. */
const ignore = ['**/node_modules/**', 'dist/**', 'test-results/**', 'docs/examples/**', 'e2e/fixtures/**'];
const testFiles = globSync('**/*.{test,spec}.{ts,tsx,mts,cts,js,mjs,cjs}', { cwd, ignore });

/** Playwright's configurations take every spec in this folder between them. They can't be imported without finding a browser. */
const isJourney = (file: string) => /^e2e\/journeys\/.*\.spec\.ts$/.test(file);

test('every test file is a journey, or belongs to one Vitest project', () => {
  expect(testFiles.length).toBeGreaterThan(700);
  const ownersOf = (file: string) => [...filesOf].filter(([, files]) => files.includes(file)).map(([name]) => name);
  const strays = testFiles.filter((file) => !isJourney(file) && ownersOf(file).length !== 1);
  expect(strays.map((file) => `${file} is run by ${ownersOf(file).join(' and ') || 'no project'}`)).toEqual([]);
});

test('every pattern of a project matches a file', () => {
  const unused = projects
    .flatMap(({ include }) => include)
    .filter((glob) => globSync(glob, { cwd, ignore }).length === 0);
  expect(unused).toEqual([]);
});

test.each(Object.entries(quickTests))('each quick pattern of %s names files of that project', (name, patterns) => {
  const isOwn = (file: string) => filesOf.get(name)!.includes(file);
  expect(patterns.flatMap(choicesIn).filter((glob) => !globSync(glob, { cwd }).some(isOwn))).toEqual([]);
});

test('`npm test` has a file from every area that has unit tests', () => {
  const areaOf = (file: string) => /^(core\/[^/]+|lessons|web|e2e)\//.exec(file)?.[1];
  const quick = globSync(quickTests['unit']!, { cwd });
  expect(new Set(quick.map(areaOf))).toEqual(new Set(filesOf.get('unit')!.map(areaOf)));
});
