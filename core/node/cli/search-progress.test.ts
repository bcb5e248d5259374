import { expect, test } from 'vitest';
import { earlyAnswer } from './search-progress.ts';

const note = 'zootrope: still looking for a smaller fault; Ctrl-C stops\n';

function printed(isTTY: boolean, early: string | undefined, page: string) {
  const said = { stdout: '', stderr: '' };
  const stream = (name: keyof typeof said) => ({ isTTY, write: (text: string) => (said[name] += text) });
  const answer = earlyAnswer({ stdout: stream('stdout'), stderr: stream('stderr') });
  if (early !== undefined) answer.show(early);
  answer.finish(page);
  return said;
}

test('in a terminal, an unchanged answer is printed once', () => {
  expect(printed(true, 'Freeze 9 s\n', 'Freeze 9 s\nTried\n')).toEqual({
    stdout: 'Freeze 9 s\nFound no smaller fault.\nTried\n',
    stderr: note,
  });
});

test('in a terminal, a smaller fault follows the first', () => {
  expect(printed(true, 'Freeze 9 s\n', 'Freeze 2 s\nTried\n').stdout).toBe(
    'Freeze 9 s\n\nFound a smaller fault:\nFreeze 2 s\nTried\n',
  );
});

test('a pipe gets only the final answer', () => {
  expect(printed(false, 'Freeze 9 s\n', 'Freeze 2 s\nTried\n')).toEqual({
    stdout: 'Freeze 2 s\nTried\n',
    stderr: `Freeze 9 s\n${note}`,
  });
});

test('without an early answer, the page is all there is', () => {
  expect(printed(true, undefined, 'Nothing broke it\n')).toEqual({ stdout: 'Nothing broke it\n', stderr: '' });
});
