import { expect, test } from 'vitest';
import { answerText, type TextAnswer } from './answer.ts';
import { sayingOf } from './status.ts';

function sayingFor(text: string) {
  const { answer, more } = answerText(text);
  return sayingOf(Object.assign(answer, ...more) as TextAnswer);
}
const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';

test('a late write can be prevented, and then there is none', () => {
  const saying = sayingFor(`${late}\nexpect a late write`);
  expect(saying).toMatchObject({ is: 'true', lead: 'True.', offer: { label: 'What would prevent it?' } });
  expect(saying!.says).not.toContain('True.');
  expect(sayingFor(saying!.offer!.text)).toMatchObject({ is: 'true', lead: 'True.' });
  expect(sayingFor(saying!.offer!.text)).not.toHaveProperty('offer');
});

test('what is offered to a text without a claim makes it true', () => {
  const saying = sayingFor(late);
  expect(saying).toMatchObject({ is: 'open', offer: { label: 'Add “expect a late write”' } });
  expect(sayingFor(saying!.offer!.text)?.is).toBe('true');
});

test('mistakes are offered together, or the first is named', () => {
  expect(sayingFor(late.replace('pause', 'freeze'))).toMatchObject({
    is: 'mistaken',
    says: 'Did you mean this?',
    offer: { label: 'Accept the correction', text: late },
  });
  expect(sayingFor(`${late}\nbo pays the bank`)?.says).toMatch(/^Line 3: .*\.$/);
});

test('what a correction changes is said before anybody accepts it', () => {
  const saying = sayingFor(`${late}\nsession timeout 1 s`);
  expect(saying?.says).toBe('Did you mean this? ZooKeeper allows sessions of 4 s to 40 s, not 1 s.');
});

test('what happens is said although something expected isn’t understood', () => {
  const saying = sayingFor(`${late}\nexpect a late write\nexpect a rainy day`);
  expect(saying).toMatchObject({ is: 'open', says: 'Ana writes the report over Bo’s, at 22 s.' });
  const offer = { label: 'Accept the correction', text: `${late}\nexpect a late write` };
  expect(sayingFor(`${late}\nexpect a late wrte`)).toMatchObject({ is: 'open', offer });
});

test('a fault that lasts can be seen at every start and length, once the text runs', () => {
  expect(sayingFor(late)).toMatchObject({ map: { label: 'See every freeze', text: late } });
  expect(sayingFor(late.replace('for 20 s', ''))).not.toHaveProperty('map');
  expect(sayingFor('ana takes /lock, works 5 s\n2 s: kill ana')).not.toHaveProperty('map');
});

test('an empty field has no mistake', () => {
  expect(sayingFor(' \n')).toMatchObject({ is: 'empty' });
});
