import { expect, test } from 'vitest';
import { answerText } from './answer.ts';
import type { TextAnswer } from './first-answer.ts';

const text = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';

/** All that takes longer to find out. */
const moreOf = (text: string) => Object.assign({}, ...answerText(text).more) as Partial<TextAnswer>;

test('a text has a figure and a verdict, and is data that a worker can send', () => {
  const { answer } = answerText(text);
  expect(answer).toMatchObject({
    diagnostics: [],
    headline: { verdict: { status: 'holds' } },
    judged: [{ line: 3, mark: '✓' }],
  });
  expect(answer.figure?.lanes.length).toBeGreaterThan(2);
  expect(structuredClone(answer)).toEqual(answer);
});

test('what was probably meant is a text that runs', () => {
  const { answer } = answerText(text.replace('pause', 'freeze').replace('expect a', 'expct a'));
  expect(answer.figure).toBeUndefined();
  expect(answer.corrected).toBe(text);
});

test('a text that can’t be put right has nothing that was meant', () => {
  const { answer } = answerText(`${text}\nbo pays the bank`);
  expect(answer.diagnostics.map(({ line }) => line)).toEqual([4]);
  expect(answer.corrected).toBeUndefined();
});

test('a fault that hits nothing is found', () => {
  expect(answerText(`${text}\n29 s: pause bo for 1 s`).answer.untested).toMatchObject([{ line: 4 }]);
});

test('a claim that isn’t understood hides nothing of the run', () => {
  const { answer } = answerText(`${text}\nexpect a rainy day`);
  expect(answer.diagnostics.map(({ line }) => line)).toEqual([4]);
  expect(answer).toMatchObject({
    judged: [{ line: 3, mark: '✓' }],
    figure: answerText(text).answer.figure,
  });
});

test.each([
  [text, 'the report checks tokens'],
  [text.replace('a late', 'no late'), 'the report checks tokens'],
  [
    'ana and bo stand for leader\n4 s: partition ana for 20 s\nexpect a false leader',
    'ana and bo stop when disconnected',
  ],
  ['shop pays the bank, gives up after 2 s, tries 3 times\nthe bank takes 2.5 s\nexpect 3 charges', 'shop uses a key'],
  ['shop pays the bank, gives up after 2 s, tries 3 times\nthe bank takes 2.5 s\nexpect 1 charge', 'shop uses a key'],
  [
    'ana and bo read the stock, take /lock, work 2 s, write the stock\nexpect no lost update',
    'ana and bo take /lock, read the stock, work 2 s, write the stock',
  ],
  ['ana takes /a, takes /b\nbo takes /b, takes /a\nexpect a deadlock', 'bo takes /a, takes /b'],
  [
    '4 users call api at once\napi allows 2 calls a minute\nexpect no throttled call',
    '4 users keep to 2 calls a minute',
  ],
  [
    '4 users call api at once\napi serves 1 call at a time\nexpect everybody succeeds',
    '4 users keep to 1 call at a time',
  ],
])('%j is prevented by “%s”', (harmful, sentence) => {
  const { fix } = moreOf(harmful);
  expect(fix?.text.split('\n')).toContain(sentence);
  expect(answerText(fix!.text).answer.headline?.verdict?.status).toBe('holds');
  expect(moreOf(fix!.text)).not.toHaveProperty('fix');
});

test('a breaker of which something isn’t true says with which numbers it would be', () => {
  const text = `web calls payments 10 times a second, gives up after 1 s
the breaker opens after 5 failures for 30 s
20 s: kill payments for 5 s
expect the breaker closes before 40 s`;
  const { fix } = moreOf(text);
  expect(fix?.label).toBe('It’s true if the breaker opens for 15 s');
  expect(answerText(fix!.text).answer.headline?.verdict?.status).toBe('holds');
});

test('who expects two holders is led to the one who only believes it', () => {
  const { answer } = answerText(text.replace('a late write', 'two holders'));
  expect(answer.headline?.says).toMatch(/^Not quite\. Only Bo has the lock/);
  expect(moreOf(answer.text).fix?.text).toBe(text.replace('a late write', 'a false holder'));
});

test('names are as somebody wrote them', () => {
  const { answer } = answerText('api-1 and api-2 take /lock, work 4.5 s, write the report\n2 s: pause api-1 for 20 s');
  expect(answer.headline?.says).toBe('api-1 writes the report over api-2’s.');
});
