import { expect, test } from 'vitest';
import { httpEndpoint } from './http-endpoint.ts';

test('a request whose connection breaks is reported, so that the run stops waiting for it', async () => {
  let settle: (how: string) => void;
  const ending = new Promise((resolve) => (settle = resolve));
  const endpoint = await httpEndpoint({
    onRequest: () => void endpoint.close(),
    onResponse: () => settle('answered'),
    onLost: () => settle('lost'),
  });
  endpoint.request({ from: 'ana', to: 'model', message: { type: 'call', call: 'ana#1' }, sent: 0 });
  expect(await ending).toBe('lost');
});
