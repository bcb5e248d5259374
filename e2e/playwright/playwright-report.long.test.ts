import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { figureOf, runFixtureProject, type TitledResult } from './playwright-project.ts';

let results: TitledResult[] = [];

beforeAll(async () => {
  const project = await runFixtureProject('failures');
  results = project.results;
  return project.remove;
}, 240_000);

function resultOf(title: string): TitledResult {
  return results.find((result) => result.title === title)!;
}

function attached(title: string, type: string): string[] {
  const files = resultOf(title).attachments.filter(({ contentType }) => contentType === type);
  return files.map(({ path }) => (type === 'image/png' ? figureOf(path!) : readFileSync(path!, 'utf8')));
}

/** Each one's title and description. */
function pictures(title: string): string[] {
  return attached(title, 'image/png').map((svg) => /<title>(.*)<\/desc>/s.exec(svg)![1]!);
}

const doubleCharge = /^“expect 1 charge” is not true.*Harm: .*This breaks “expect 1 charge”/;
const lateWrite = /^box wrote \/seats\/7 after losing \/locks\/7.*Loses \/locks\/7.*The check breaks here/;

test.each([
  ['double charge', doubleCharge],
  ['double charge, reversed', doubleCharge],
  ['own verdict', doubleCharge],
  ['late write', lateWrite],
  ['late write, reversed', lateWrite],
  ['no rival', lateWrite],
  ['both', /The check breaks here.*Charges the card again/],
  ['own assertion', /The test failed: no &(lt|#60);b/],
  ['missed fault', /^ZooKeeper.*This fault did not happen/],
  ['open request', /Is still waiting when the test ends/],
  ['many writes', /^rival wrote \/seats\/1 without \/locks\/1.*Holds \/locks\/1.*breaks here.* \d+ of 1\d\d events/],
  ['many payments', /Charges the card again. This breaks/],
])('the first picture explains the failure: %s', (title, shown) => {
  expect(pictures(title)[0]).toMatch(shown);
});

test('a test that passes has no attachments', () => {
  expect(resultOf('passes')).toMatchObject({ status: 'passed', attachments: [] });
});

test('the error, both pictures and both pages give a charge the same time', () => {
  const { message } = resultOf('double charge').errors[0]!;
  const [, time] = /first extra one at (\d+\.\d\d s)/.exec(message)!;
  expect(message).toContain(`${time}  Harm: the bank charges again for request 2`);
  const drawn = [...attached('double charge', 'image/png'), ...attached('double charge', 'text/html')];
  expect(drawn.map((markup) => markup.includes(`>${time}<`))).toEqual([true, true, true, true]);
  const [, sent] = /(\d+\.\d\d s) .*sends/.exec(message)!;
  expect(drawn[0]).toContain(`>${sent}<`);
  expect(resultOf('many payments').errors[0]!.message).toMatch(/The scenario’s 500 s is \d+\.\d\d s here/);
});

test.each(['late write', 'no rival'])('both pictures show the expiry inside the payment: %s', (title) => {
  const [zoo, service] = pictures(title);
  expect(zoo).toMatch(/to Bank: POST \/charges.*Loses \/locks\/7.*Bank: Charges.*without \/locks\/7/);
  expect(service).toMatch(/to Bank: POST \/charges.*box: Loses \/locks\/7: its session expires.*Bank: Charges/);
});

test('of an earlier turn, a picture shows only the lock that is still held', () => {
  expect(pictures('no rival')[0]).toContain('Has held /locks/7 since before the test');
  expect(pictures('no rival')[0]).not.toMatch(/queues|\/locks\/1/);
});

test('a failed test’s picture and page never say that nothing goes wrong', () => {
  const drawn = ['image/png', 'text/html'].flatMap((type) => attached('own assertion, no expectation', type));
  expect(drawn.join()).toContain('The test failed');
  expect(drawn.join()).not.toContain('Nothing goes wrong');
});
