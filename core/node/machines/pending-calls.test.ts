import fc from 'fast-check';
import { expect, test } from 'vitest';
import { callName, PendingCalls } from './pending-calls.ts';

interface Call {
  number: number;
  next: Call | undefined;
}

test('it finds the calls that were added and not removed, also by the names of their attempts', () => {
  // Many of these numbers share a bucket, and the last ones need more than 32 bits.
  const numbers = Array.from({ length: 90 }, (_, index) => (index < 80 ? 1 + 8 * index : 2 ** 32 + index - 80));
  fc.assert(
    fc.property(fc.shuffledSubarray(numbers), fc.array(fc.nat(), { size: 'medium' }), (added, removals) => {
      const table = new PendingCalls<Call>();
      const calls = added.map((number): Call => ({ number, next: undefined }));
      for (const call of calls) table.add(call);
      const removed = removals.flatMap((index) => calls[index % calls.length] ?? []);
      for (const call of removed) table.remove(call);
      const left = calls.filter((call) => !removed.includes(call)).map(({ number }) => number);
      for (const attempt of ['', '.12.3']) {
        const found = numbers.map((number) => table.find(callName(number) + attempt)?.number);
        expect(found).toEqual(numbers.map((number) => (left.includes(number) ? number : undefined)));
      }
    }),
    { numRuns: 40 },
  );
});
