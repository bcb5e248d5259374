import type { IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { isWorthAWaitingPage } from './waiting.ts';

// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- only the headers are read
const request = (accept: string) => ({ headers: { accept } }) as IncomingMessage;
const never = new Promise(() => undefined);

test('only a browser that opens a slow page gets the waiting page', async () => {
  expect(await isWorthAWaitingPage(request('text/html,*/*'), never)).toBe(true);
  expect(await isWorthAWaitingPage(request('*/*'), never)).toBe(false);
  expect(await isWorthAWaitingPage(request('text/html,*/*'), Promise.resolve())).toBe(false);
  expect(await isWorthAWaitingPage(request('text/html,*/*'), Promise.reject(new Error('a mistake')))).toBe(false);
});
