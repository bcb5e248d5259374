// A ZooKeeper, an app and a bank for each worker, so that no test waits for another.
import { defineConfig } from '@playwright/test';
import { zooConfig } from 'zootrope/playwright';
import shared, { options } from './playwright.config.js';

const backends = [4180, 4190].map((port) => ({
  port,
  url: `http://127.0.0.1:${port}`,
  zoo: zooConfig({ ...options, port: port + 1 }),
}));
// Each worker loads this file again, with its own index.
const own = backends[Number(process.env.TEST_PARALLEL_INDEX ?? 0) % backends.length];

export default defineConfig({
  ...shared,
  workers: backends.length,
  fullyParallel: true,
  webServer: backends.flatMap(({ port, url, zoo }) => [
    zoo.webServer,
    { command: 'npx tsx server.ts', url, env: { PORT: `${port}`, ZOOKEEPER: zoo.connectString, BANK: zoo.serviceUrl } },
  ]),
  use: { ...shared.use, ...own.zoo.use, baseURL: own.url },
});
