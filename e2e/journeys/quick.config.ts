/** The journeys of `npm test`. They need no built site, so this configuration starts no server. */
import { defineConfig } from 'playwright/test';
import { chromiumProject, journeySettings } from './settings.ts';
import { skipBabel } from './skip-babel.js';

skipBabel();

export default defineConfig({
  ...journeySettings,
  testMatch: '*.quick.spec.ts',
  workers: 1,
  projects: [chromiumProject()],
});
