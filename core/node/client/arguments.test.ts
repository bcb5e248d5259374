import { expect, test } from 'vitest';
import { rejecting, ArgumentError } from './arguments.ts';

const { sing } = rejecting({
  sing(): Promise<void> {
    throw new ArgumentError('a song must be text');
  },
});

test('a wrong argument rejects, with the name of the call', async () => {
  await expect(sing()).rejects.toMatchObject({ name: 'BadArguments', message: 'sing: a song must be text' });
});

test('a caller that retries at once does not starve the timers', async () => {
  let rang = false;
  setImmediate(() => (rang = true));
  for (let attempt = 0; attempt < 10; attempt++) await sing().catch(() => undefined);
  expect(rang).toBe(true);
});
