import { readFileSync } from 'node:fs';
import { packageFile } from '../wire/version.ts';

const file = packageFile('dist/core/stepper.js') as URL | undefined;
if (!file) throw new Error('dist/core/stepper.js is missing; run "npm run build:core"');

/**
 * The bundle of core/embedding/stepper/main.ts, as text, because each plugin hands it to another bundler or page.
 * The package and the site's build read no file: `inlineStepper` in build-core.js replaces this module with its value.
 */
export const stepperScript = readFileSync(file, 'utf8');
