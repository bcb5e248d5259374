import { defineConfig } from '@playwright/test';

export default defineConfig({
  reporter: [['list'], ['html', { open: 'never' }]],
  // Playwright starts these in order, so ZooKeeper is ready before the app.
  webServer: [
    {
      command: 'npx zootrope serve --port 4181 --control 4182 --tick-time 200',
      url: 'http://127.0.0.1:4182/state',
    },
    {
      command: 'node server.js',
      url: 'http://127.0.0.1:4180',
      env: { PORT: '4180', ZOOKEEPER: '127.0.0.1:4181', BANK: 'http://127.0.0.1:4183' },
    },
  ],
  use: {
    baseURL: 'http://127.0.0.1:4180',
    zooServer: 'http://127.0.0.1:4182',
    zooOptions: { check: '/seats/* under /locks/seat-*' },
    zooServiceOptions: { port: 4183, text: 'shop pays the bank. expect at most 1 charge' },
  },
});
