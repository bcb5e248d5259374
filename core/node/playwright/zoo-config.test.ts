import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { zooConfig } from './zoo-config.ts';

// A run's folder is removed on exit, which a worker of Vitest never reaches.
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-config-'));
  vi.stubEnv('TMPDIR', folder);
  return () => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  };
});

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
  [{ chekc: '/report under /lock' }, 'options.chekc is not an option; did you mean check?'],
  [{ servers: 2 }, 'servers must be 1, 3 or 5'],
  [{ check: 'POST /charges' }, 'is not a claim'],
])('%o is refused', (options, why) => {
  expect(() => zooConfig(options as never)).toThrow(why);
});

test.each([
  [{}, {}],
  [{ ALL_PROXY: 'proxy:3128' }, { no_proxy: '127.0.0.1', NO_PROXY: '127.0.0.1' }],
  [
    { http_proxy: 'proxy:3128', NO_PROXY: '.corp' },
    { no_proxy: '.corp,127.0.0.1', NO_PROXY: '.corp,127.0.0.1' },
  ],
  [
    { npm_config_proxy: 'proxy:3128', no_proxy: '*', npm_config_no_proxy: '.corp' },
    { no_proxy: '*', NO_PROXY: '*', npm_config_no_proxy: '.corp,127.0.0.1' },
  ],
])('with %o, only 127.0.0.1 is newly exempt from the proxy', (given, exempt) => {
  const proxyVariables = () => Object.entries(process.env).filter(([name]) => /_proxy$/i.test(name));
  for (const name of ['no_proxy', 'NO_PROXY', ...proxyVariables().map(([name]) => name)]) vi.stubEnv(name, undefined);
  for (const [name, value] of Object.entries(given)) vi.stubEnv(name, value);
  // Each worker loads the configuration again.
  zooConfig();
  zooConfig();
  expect(Object.fromEntries(proxyVariables())).toEqual({ ...given, ...exempt });
});
