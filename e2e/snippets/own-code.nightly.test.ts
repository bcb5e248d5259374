import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readSnippets } from '../../web/build/snippets.ts';
import { lessonsWithSnippets } from './snippets-of.ts';

const root = join(import.meta.dirname, '../..');
const project = mkdtempSync(join(tmpdir(), 'zootrope-'));
mkdirSync(join(project, 'node_modules'));
symlinkSync(root, join(project, 'node_modules/zootrope'), 'junction');
afterAll(() => rmSync(project, { recursive: true }));

const testOf = (lesson: string) =>
  readSnippets(root, lesson)
    .find(({ isTest }) => isTest)
    ?.lines.join('\n');

function pasteAndRun(code: string) {
  writeFileSync(join(project, 'calls.test.mjs'), code);
  return spawnSync(process.execPath, ['--test'], { cwd: project, encoding: 'utf8', timeout: 120_000 });
}

const countsAllFailures = `((failures, closesMs) => async (url) => {
  if (Date.now() < closesMs) throw new Error('open');
  const response = await fetch(url);
  if (!response.ok && ++failures >= 5) closesMs = Date.now() + 10_000;
  return response;
})(0, 0)`;

/** The lesson, its fix, a bug in place of the fix, and what the test then says. */
const bugs = [
  ['timing-not-load', 'maxConcurrent: 5', 'maxConcurrent: 50', /45 throttled calls/],
  ['retry-storm', 'retryBudget(http(fetch))', 'http(fetch)', /recover/],
  ['circuit-breaker', 'circuitBreaker(http(fetch))', countsAllFailures, /calls before 30/],
  ['circuit-breaker', 'circuitBreaker(http(fetch))', 'http(fetch)', /calls after 40/],
  ['did-it-happen', "'Idempotency-Key': 'order-17'", '', /2 charges/],
] as const;
const lessons = [...new Set(bugs.map(([lesson]) => lesson))];

test('every test that a lesson shows is run here', () => {
  expect(lessonsWithSnippets.filter(testOf).sort()).toEqual(lessons.toSorted());
});

test.each(lessons)('the test at the end of %s passes as pasted', (lesson) => {
  const { status, stdout } = pasteAndRun(testOf(lesson)!);
  expect(status, stdout).toBe(0);
});

test.each(bugs)('the test at the end of %s fails without %s', (lesson, fix, bug, says) => {
  const { status, stdout } = pasteAndRun(testOf(lesson)!.replace(fix, bug));
  expect(stdout).toMatch(says);
  expect(stdout).not.toContain('Not tested');
  expect(status).toBe(1);
});
