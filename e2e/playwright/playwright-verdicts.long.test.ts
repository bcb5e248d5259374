import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { runFixtureProject, type TitledResult } from './playwright-project.ts';

let results: TitledResult[] = [];

beforeAll(async () => {
  const project = await runFixtureProject('verdicts');
  results = project.results;
  return project.remove;
}, 240_000);

const resultOf = (title: string) => results.find((result) => result.title === title)!;
const errorOf = (title: string) => resultOf(title).errors[0]?.message.replace(/\s+/g, ' ');
const warningsOf = (title: string) => resultOf(title).annotations.flatMap(({ description }) => description ?? []);

test.each([
  'the holder sends',
  'the loser only reads, and its rival sends',
  'the loser stops, and only reads',
  'a verdict during a request has a note until the answer',
  'a lost reply, and a caller that retries',
  'zooOptions skips, and nothing asks for zoo',
  'a project’s own zooServer, for each test',
  'a project’s own zooServer, for each worker',
  'a project’s own zooServer, that uses zoo',
  'a project’s own zooServer, that uses zoo through another fixture',
  'a project’s own zooServer, that comes to use zoo later',
  'a project’s own zooServer, that is automatic',
  'a project’s own zooServer, that is a connect string',
  'a project’s own zooServer, beside a zooOptions of its own',
])('passes without a warning: %s', (title) => {
  expect(resultOf(title)).toMatchObject({ status: 'passed', annotations: [] });
});

test.each(['a computed zooServer is shared', 'a zooServer that replaces a project’s own is shared'])('%s', (title) => {
  expect(errorOf(title)).toContain('zooOptions.servers can’t change a running zooServer');
});

test.each([
  ['after a loss', /POST \/charges was sent without \/lock, .*ana .*had lost .*its session expired/],
  ['on a shared ensemble', /POST \/charges was sent without \/lock, .*ana .*had lost /],
  ['after a release', /POST \/charges was sent without \/lock, .*while nobody held it/],
  ['beside a rival, as ana', /by ana after it had lost the lock .*while bo held it/],
  ['under the lock of another item', /PUT \/orders\/2 was sent without \/locks\/order-2/],
  ['a mistyped path', /got POST \/charge, which POST \/charges doesn't match/],
  ['a mistyped method', /got PUT \/charges, which POST \/charges doesn't match/],
])('a check of requests fails the test: %s', (title, why) => {
  expect(errorOf(title)).toMatch(why);
});

test.skipIf(process.platform !== 'linux')('replicas are told apart by their processes', () => {
  expect(errorOf('from the process of ana')).toMatch(/by ana after it had lost the lock .*while bo held it/);
  expect(resultOf('from the process of bo')).toMatchObject({ status: 'passed', annotations: [] });
});

test.each([
  ['beside a rival, as undefined', /can't tell whether POST \/charges came from bo.*Zootrope-Client/],
  ['a fault without the service', /does not ask for zooService, so its check saw no request/],
  ['a test that ends too early', /ended while POST \/charges had no answer/],
  ['a request that no check covers', /after ana had lost \/lock.*add "POST \/charges under \/lock"/],
  ['a write that fails by luck', /ana tried to create \/paid without \/lock, and only NodeExists stopped it/],
  ['a fault after the work', /never at risk: "expire ana" came when ana did not hold \/lock/],
  ['a sender among several clients', /can't tell whether POST \/charges came from ana, .* or from bo/],
  ['a late request that a killed service refuses', /can't see the requests that it refused/],
  ['a lost reply, and a caller that still waits', /timeout and retry were not tested/],
  ['a fault in beforeAll', /“partition ana” ends with its beforeAll .*Make it in beforeEach/],
])('passes with a warning: %s', (title, warning) => {
  expect(resultOf(title).status).toBe('passed');
  expect(warningsOf(title).join('\n')).toMatch(warning);
});

test.each([
  ['another request, and no loss', 'its check proves nothing'],
  ['the loser stops, and raises an alert', 'a check may have missed something'],
])('a warning says that a check proves nothing only if that is so: %s', (title, lead) => {
  expect(JSON.stringify(resultOf(title).stderr)).toContain(`passes, but ${lead}.`);
});

test('the picture shows who sent each request', () => {
  const { path } = resultOf('beside a rival, as ana').attachments.find(({ name }) => name === 'zootrope-figure')!;
  expect(readFileSync(path!, 'utf8')).toMatch(
    /<title>ana sent POST \/charges after losing \/lock.*bo to Api: POST \/charges\b.*ana to Api: POST \/charges without/s,
  );
});
