import { expect, test } from 'vitest';
import { drive } from '../fixtures/drive.ts';
import { listerMachine } from './lister.ts';

const started = (waitMs?: number) =>
  drive(listerMachine, { path: '/services', sleepMs: 1000, waitMs }).hear({ type: 'start' });
const replyTo = (id: string) => ({ type: 'replied', id, error: 'ConnectionLoss', body: null });

test('if it doesn’t wait, it sleeps as soon as it has sent its request', () => {
  const lister = started(0);
  expect(lister.effects()).toMatchObject([{ request: { op: 'getChildren', path: '/services' } }]);
  expect(lister.state()).toBe('sleeping');
});

test('only the reply to its latest request ends its wait, even if that is an error', () => {
  const lister = started();
  expect(lister.hear(replyTo('register')).state()).toBe('asking');
  expect(lister.hear(replyTo('list-1')).state()).toBe('sleeping');
});
