/** The journeys that need no built site, because they start the development server. */
import { defineConfig } from 'playwright/test';
import { isQuickSuite } from '../../suite/sampled.ts';
import { chromiumProject, journeySettings } from '../settings.ts';

export default defineConfig({
  ...journeySettings,
  grepInvert: isQuickSuite ? /@long/ : undefined,
  projects: [chromiumProject()],
});
