/** Every journey, with the built site on a server. */
import { defineConfig } from 'playwright/test';
import { chromiumProject, firefoxProject, journeySettings } from './e2e/journeys/settings.ts';
import { skipBabel } from './e2e/journeys/skip-babel.js';

skipBabel();

const port = process.env['E2E_PORT'] ?? '4319';

export default defineConfig({
  ...journeySettings,
  testDir: 'e2e/journeys',
  snapshotPathTemplate: 'e2e/snapshots/{arg}{ext}',
  use: { ...journeySettings.use, baseURL: `http://127.0.0.1:${port}/` },
  projects: [chromiumProject(), firefoxProject()],
  webServer: {
    // Serves dist/site as it is, and says so when it has not been built.
    command: `node dist/core/node/cli.js site --port ${port}`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: false,
  },
});
