import { defineConfig } from '@playwright/test';
import { zooConfig } from 'zootrope/playwright';

export const options = {
  check: ['POST /charges under /locks/seat-*', '/seats/* under /locks/seat-*'],
  service: 'shop pays the bank. expect at most 1 charge',
  port: 4181,
};
const zoo = zooConfig(options);

export default defineConfig({
  reporter: [['list'], ['html', { open: 'never' }]],
  // Playwright starts these in order, so ZooKeeper is ready before the app.
  webServer: [
    zoo.webServer,
    {
      command: 'npx tsx server.ts',
      url: 'http://127.0.0.1:4180',
      env: { PORT: '4180', ZOOKEEPER: zoo.connectString, BANK: zoo.serviceUrl },
    },
  ],
  use: { ...zoo.use, baseURL: 'http://127.0.0.1:4180' },
});
