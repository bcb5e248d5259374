// A ZooKeeper, an app and a bank for each worker, so that no test waits for another.
import { defineConfig } from '@playwright/test';
import shared from './playwright.config.js';

const backends = [
  { app: 4180, zookeeper: 4181, control: 4182, bank: 4183 },
  { app: 4184, zookeeper: 4185, control: 4186, bank: 4187 },
];
// Each worker loads this file again, with its own index.
const own = backends[Number(process.env.TEST_PARALLEL_INDEX ?? 0) % backends.length];
const local = 'http://127.0.0.1';

export default defineConfig({
  ...shared,
  workers: backends.length,
  fullyParallel: true,
  webServer: backends.flatMap(({ app, zookeeper, control, bank }) => [
    {
      command: `npx zootrope serve --port ${zookeeper} --control ${control} --tick-time 200`,
      url: `${local}:${control}/state`,
    },
    {
      command: 'node server.js',
      url: `${local}:${app}`,
      env: { PORT: `${app}`, ZOOKEEPER: `127.0.0.1:${zookeeper}`, BANK: `${local}:${bank}` },
    },
  ]),
  use: {
    ...shared.use,
    baseURL: `${local}:${own.app}`,
    zooServer: `${local}:${own.control}`,
    zooServiceOptions: { ...shared.use.zooServiceOptions, port: own.bank },
  },
});
