import { expect, test } from 'vitest';
import { answerText } from './answer.ts';
import type { TextAnswer } from './first-answer.ts';
import { statusLineOf } from './status.ts';

function statusFor(text: string) {
  const { answer, more } = answerText(text);
  return statusLineOf(Object.assign(answer, ...more) as TextAnswer);
}
const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';

test('a late write can be prevented, and then there is none', () => {
  const status = statusFor(`${late}\nexpect a late write`);
  expect(status).toMatchObject({ is: 'true', lead: 'True.', action: { label: 'What would prevent it?' } });
  expect(status!.message).not.toContain('True.');
  expect(statusFor(status!.action!.text)).toMatchObject({ is: 'true', lead: 'True.' });
  expect(statusFor(status!.action!.text)).not.toHaveProperty('action');
});

test('a prevented harm can be searched for again, although a false holder remains', () => {
  const status = statusFor(`${late}\nexpect a late write`);
  expect(status).not.toHaveProperty('breakable');
  expect(statusFor(status!.action!.text)).toMatchObject({ breakable: status!.action!.text });
  expect(statusFor(`${late}\nexpect no late write`)).not.toHaveProperty('breakable');
});

test('the expectation suggested for a text without one is true', () => {
  const status = statusFor(late);
  expect(status).toMatchObject({ is: 'open', action: { label: 'Add “expect a late write”' } });
  expect(statusFor(status!.action!.text)?.is).toBe('true');
});

test('corrections are offered together, or the first diagnostic is shown', () => {
  expect(statusFor(late.replace('pause', 'freeze'))).toMatchObject({
    is: 'mistaken',
    message: 'Did you mean this?',
    action: { label: 'Accept the correction', text: late },
  });
  expect(statusFor(`${late}\nbo pays the bank`)?.message).toMatch(/^Line 3: .*\.$/);
});

test('what a correction changes is shown before the reader accepts it', () => {
  const status = statusFor(`${late}\n40 s: pause bo for 1`);
  expect(status?.notes).toEqual(['A number without a unit is read as seconds']);
});

test('the run is described even if an expectation doesn’t parse', () => {
  const status = statusFor(`${late}\nexpect a late write\nexpect a rainy day`);
  expect(status).toMatchObject({ is: 'open', message: 'Ana writes the report over Bo’s, at 22 s.' });
  const action = { label: 'Accept the correction', text: `${late}\nexpect a late write` };
  expect(statusFor(`${late}\nexpect a late wrte`)).toMatchObject({ is: 'open', action });
});

test('a fault that lasts can be seen at every start and length, once the text runs', () => {
  expect(statusFor(late)).toMatchObject({ map: { label: 'See every freeze', text: late } });
  expect(statusFor(late.replace('for 20 s', ''))).not.toHaveProperty('map');
  expect(statusFor('ana takes /lock, works 5 s\n2 s: kill ana')).not.toHaveProperty('map');
});

test('an empty field has no diagnostic', () => {
  expect(statusFor(' \n')).toMatchObject({ is: 'empty' });
});
