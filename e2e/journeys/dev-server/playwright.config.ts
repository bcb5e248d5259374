/** The journeys that need no built site, because they start the development server. */
import { defineConfig } from 'playwright/test';
import { chromiumProject, journeySettings } from '../settings.ts';

export default defineConfig({
  ...journeySettings,
  projects: [chromiumProject()],
});
