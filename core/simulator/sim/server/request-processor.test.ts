import { expect, test } from 'vitest';
import { requestQueue } from './request-processor.ts';

test('who comes first is first, however many come and go', () => {
  const line = requestQueue<number>();
  const array: number[] = [];
  for (let at = 0; at < 500; at++) {
    line.push(at);
    array.push(at);
    for (let gone = 0; gone < (at * 7) % 3 && array.length > 0; gone++) {
      line.take();
      array.shift();
    }
    expect(line.first()).toBe(array[0]);
    expect(line.find((item) => item % 5 === 0)).toBe(array.find((item) => item % 5 === 0));
  }
});
