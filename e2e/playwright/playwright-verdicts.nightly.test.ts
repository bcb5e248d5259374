import { beforeAll, expect, test } from 'vitest';
import { figureOf, runFixtureProject, type TitledResult } from './playwright-project.ts';

let results: TitledResult[] = [];

beforeAll(async () => {
  const project = await runFixtureProject('verdicts', {
    zooServiceOptions: { text: 'shop pays the bank. expect at most 1 charge' },
  });
  results = project.results;
  return project.remove;
}, 240_000);

const resultOf = (title: string) => results.find((result) => result.title === title)!;
const errorOf = (title: string) => resultOf(title).errors[0]?.message.replace(/\s+/g, ' ');

test.each([
  'the holder sends',
  'the loser only reads, and its rival sends',
  'the loser stops, and only reads',
  'a verdict during a request is unknown until the answer',
  'a lost reply, and a caller that retries',
  'another request, and no loss',
  'a configured rule, and no request',
  'a configured rule that a fault does not put at risk',
  'no expectation, and no request',
  'no expectation, and a retry after an error',
  'no expectation, and two orders',
  'no expectation, and a caller that gives up',
  'no expectation, and a retry with its key',
])('passes without a warning: %s', (title) => {
  expect(resultOf(title)).toMatchObject({ status: 'passed', annotations: [] });
});

test.each([
  ['a computed zooServer is shared', 'zooOptions.servers can’t change a running zooServer'],
  ['a mistyped option of zoo', 'zooOptions.chek is not an option; did you mean check?'],
  ['a mistyped option of zooService', 'zooServiceOptions.lostas is not an option; did you mean lostAs?'],
])('refuses its options: %s', (title, why) => {
  expect(errorOf(title)).toContain(why);
});

test.each(['a retry without a key', 'a retry after the end of the test', 'a second charge that the verdict has shown'])(
  '%s charges twice, although the text expects nothing',
  (title) => {
    expect(errorOf(`no expectation, and ${title}`)).toContain('The same order is charged again');
  },
);

test.each([
  ['after a loss', /POST \/charges was sent without \/lock, .*ana .*had lost .*its session expired/],
  ['on a shared ensemble', /POST \/charges was sent without \/lock, .*ana .*had lost /],
  ['a test that does not ask for the service', /POST \/charges was sent without \/lock, .*ana .*had lost /],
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
  ['no service at all', /has no service that could get them/],
  ['a fault after a look at the verdict', /did not happen: when anna holds .*Clients seen: ana/],
  ['a missed fault that the verdict has shown', /did not happen: when anna holds /],
  ['nothing to do for the next holder', /No holder of \/lock sent POST \/charges, not even bo/],
  ['the loser stops, and raises an alert', /got POST \/alerts, which POST \/charges doesn't match/],
  ['a configured rule, and a fault that no request meets', /No request reached the service.*hits nothing/],
  ['a test’s own rule that its fault does not put at risk', /never at risk/],
  ['no expectation, and a retry with a new key', /can’t tell whether both are for one order/],
  ['no expectation, and a fault after the last request', /hits nothing/],
  ['a test that ends too early', /ended while POST \/charges had no answer/],
  ['a request that no check covers', /after ana had lost \/lock.*Add the check "POST \/charges under \/lock"/],
  ['a write that fails by luck', /ana tried to create \/paid without \/lock, and only NodeExists stopped it/],
  ['a fault after the work', /never at risk: "expire ana" came when ana did not hold \/lock/],
  ['a sender among several clients', /can't tell whether POST \/charges came from ana, .* or from bo/],
  ['a late request that a killed service refuses', /can't see the requests that it refused/],
  ['a lost reply, and a caller that still waits', /neither hung up nor retried/],
  ['a fault in beforeAll', /“partition ana” ends with its beforeAll .*Make it in beforeEach/],
])('fails as not tested: %s', (title, why) => {
  expect(errorOf(title)).toMatch(/^Error: Not tested\. /);
  expect(errorOf(title)).toMatch(why);
});

test('the picture shows who sent each request', () => {
  const { path } = resultOf('beside a rival, as ana').attachments.find(({ name }) => name === 'zootrope-figure')!;
  expect(figureOf(path!)).toMatch(
    /<title>ana sent POST \/charges after losing \/lock.*bo to Api: POST \/charges\b.*ana to Api: POST \/charges without/s,
  );
});
