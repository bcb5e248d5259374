import { expect, test } from 'vitest';
import { zooConfig } from './zoo-config.ts';

test('every server gets a port after those of the control and the service', () => {
  expect(zooConfig({ port: 5000, servers: 3, service: 'shop pays the bank' })).toMatchObject({
    webServer: { command: expect.stringContaining('--control 5000 --port 5002 --servers 3') },
    use: { zooServer: 'http://127.0.0.1:5000', zooServiceOptions: { port: 5001 } },
    connectString: '127.0.0.1:5002,127.0.0.1:5003,127.0.0.1:5004',
    serviceUrl: 'http://127.0.0.1:5001',
  });
});

test.each([
  [{ port: '4181; ls' }, 'port must be a whole number'],
  [{ chekc: '/report under /lock' }, 'chekc'],
])('%o is refused', (options, why) => {
  expect(() => zooConfig(options as never)).toThrow(why);
});
