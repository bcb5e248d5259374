import { expect, test } from 'vitest';
import { completionsOf } from './completion.ts';

const before = 'ana and bo take /jobs, work 5 s, write the report\n';

test.each([
  ['2 s: pa', ['pause ana for 20 s', 'pause bo for 20 s', 'partition ana for 20 s']],
  ['2 s: pause b', ['pause bo for 20 s']],
  ['expect ', ['a late write', 'no late write']],
  ['expect no l', ['no late write']],
  ['expect bo ho', ['bo holds the lock']],
  ['expect tw', ['two holders']],
  ['expect the job', ['the job runs twice', 'the job runs once']],
  ['expect eve', ['everybody is done']],
  ['expect at m', ['at most 1 worker at once']],
  ['when ana ho', ['ana holds the lock: kill ana']],
  ['ses', ['session timeout 10 s']],
  ['the re', ['the report checks tokens']],
  ['cy takes /jobs, wr', ['writes the report']],
  ['cy ta', ['takes /jobs']],
  ['cy and di ta', ['take /jobs']],
])('%j may go on', (line, phrases) => {
  const found = completionsOf(before + line, before.length + line.length).map((completion) => completion.phrase);
  expect(found.slice(0, phrases.length)).toEqual(phrases);
});

test.each(['', ' ', '# pa', '2 s: pause ana for 3', 'expect a late write', 'x'])('%j is left alone', (line) => {
  expect(completionsOf(before + line, before.length + line.length)).toEqual([]);
});

test('in the middle of a line nothing is offered', () => {
  expect(completionsOf('2 s: pa for 20 s', 7)).toEqual([]);
});
