import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { figureOf, runFixtureProject, type TitledResult } from './playwright-project.ts';

let results: TitledResult[] = [];

beforeAll(async () => {
  const project = await runFixtureProject('replicas');
  results = project.results;
  return project.remove;
}, 240_000);

const resultOf = (title: string): TitledResult => results.find((result) => result.title === title)!;
const errorOf = (title: string): string => resultOf(title).errors[0]!.message;

function attached(title: string, name: string): string {
  return resultOf(title).attachments.find((attachment) => attachment.name === name)!.path!;
}

test.each(['lost lock', 'lost lock, with a check'])('%s: it names both replicas, and no timeout or retry', (title) => {
  expect(errorOf(title)).toMatch(
    /billing-1 sends request 1 while holding \/nightly.*billing-1 loses \/nightly: its session expires.*billing-1 hangs up on request 1 after .* it has lost the lock.*billing-2 sends request 2 while holding \/nightly/s,
  );
  const figures = ['zootrope-service-figure', 'zootrope-figure'].map((name) => figureOf(attached(title, name)));
  for (const figure of figures) expect(figure).toMatch(/billing-1 to Bank: POST.*billing-2 to Bank: POST/);
  const page = readFileSync(attached(title, 'zootrope-service-run'), 'utf8');
  for (const told of [errorOf(title), ...figures, page])
    expect(told).not.toMatch(/time[sd] out|\d m?s timeout|backs off|\btry \d|Billing calls/i);
});

test('a timeout and a retry that the recording has are told', () => {
  expect(errorOf('real retry')).toMatch(
    /billing-1 hangs up on request 1 .*because it has timed out.*billing-1 backs off for.*billing-1 sends request 2 in its try 2/s,
  );
});

test('a freeze is told', () => {
  expect(errorOf('frozen')).toMatch(
    /billing-2 sends request 1 .*billing-2 is frozen for .*billing-2 hangs up on request 1 .*because it has lost the lock/s,
  );
});

test('a kill is told after the request that the replica had sent', () => {
  expect(errorOf('killed')).toMatch(
    /billing-2 sends request 1 .*billing-2 is killed.*billing-2 hangs up on request 1 .*its process has ended.*billing-1 sends request 2/s,
  );
});

test('without a recording, it tells only what the service saw', () => {
  expect(errorOf('no recording')).toMatch(
    /Billing hangs up on request 1 after [^,]*, for an unknown reason.*worker-7 sends request 2: POST/s,
  );
});

test('figures are attached as PNG, which the trace viewer can show', () => {
  for (const name of ['zootrope-service-figure', 'zootrope-figure'])
    expect(readFileSync(attached('lost lock', name)).subarray(1, 4).toString()).toBe('PNG');
});

test('the recordings are removed after the run', () => {
  const { description } = resultOf('no recording').annotations.find(({ type }) => type === 'folder')!;
  expect([description, existsSync(description!)]).toEqual([expect.stringContaining('zootrope-recording'), false]);
});
