import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { lostReply, retrying, withNewKeys, withOneKey } from '../../authoring/language/own-code/fixtures/retrying.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { resultOf } from './result.ts';
import { searchCalls } from './search.ts';

const pays = 'shop pays the bank\nexpect 1 charge';

test('assert tells the story, and saves a figure and a trace that the commands open', async () => {
  const result = resultOf(await withNewKeys(lostReply));
  const message = await Promise.resolve()
    .then(() => result.assert())
    .then(
      () => '',
      (error: unknown) => (error as Error).message,
    );
  const [, story, figure = '', trace = ''] = /^(.*)\n\nFigure: (.*)\nTrace: +(.*)$/s.exec(message)!;
  onTestFinished(() => [figure, trace].forEach((file) => rmSync(file)));
  expect(story).toMatchInlineSnapshot(`
    "“expect 1 charge” is not true. There are 2 charges, the first extra one at 420 ms.

    1 call made 2 requests.
       0.20 s  Fault: drop the next message from the bank to shop
       0.20 s  The shop sends request 1: POST /pay, key try-1
       0.31 s  The bank charges
       0.31 s  The reply to request 1 is lost
       0.31 s  The shop stops waiting for request 1
       0.31 s  The shop sends request 2: POST /pay, new key try-2
       0.42 s  Harm: the bank charges again
       0.43 s  The shop gets 200 for request 2
       0.43 s  The shop’s call succeeds"
  `);
  expect(readFileSync(figure, 'utf8')).toContain('new key try-2');
  const checked = await callZootrope('check', trace);
  expect([checked.exit, checked.stdout]).toEqual([1, expect.stringContaining(result.why)]);
  expect((await callZootrope('figure', trace, '--view', 'stage')).stdout).toContain('2 POST /pay');

  const sortKeys = (_: string, value: unknown) =>
    value?.constructor === Object
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)))
      : value;
  writeFileSync(
    trace,
    result.trace.replace(/.+/g, (line) => JSON.stringify(JSON.parse(line), sortKeys)),
  );
  expect(await callZootrope('check', trace)).toEqual(checked);

  writeFileSync(trace, result.trace.replaceAll('try-2', 'try-1'));
  expect((await callZootrope('check', trace)).stderr).toContain('altered');
});

test('an error’s message stays text in the figure', async () => {
  const page = resultOf(await withOneKey('app calls the model\nkill the model')).figure();
  expect(page).toMatch(/no &\S+;tries/);
  expect(page).not.toContain('<tries');
});

const search = async (client: typeof withOneKey) => searchCalls({ ...(await client(pays)), text: pays }, '', client);

test('the search names a fault that can be pasted', async () => {
  const { status, fault } = await search(withNewKeys);
  expect([status, fault]).toEqual(['broken', 'drop the next message from the bank to shop']);
});

test('the search finds a key that changes only at the third try', async () => {
  const client = retrying((attempt) => (attempt < 3 ? 'a' : 'b'));
  const { fault = '' } = await search(client);
  expect(fault.split('\n')).toHaveLength(2);
  expect(resultOf(await client(`${pays}\n${fault}`)).why).toContain('2 charges');
});

test('a search that finds nothing says what it tried', async () => {
  const { holds, why } = await search(withOneKey);
  expect([holds, why]).toEqual([
    true,
    expect.stringMatching(
      /2 lost messages, \d+ pauses of up to 60 s, 1 outage of up to 2 ms, 1 HTTP 503 error and \d+ pairs/,
    ),
  ]);
});
