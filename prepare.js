/** What npm runs after it has installed this checkout, or fetched it from git for somebody else's program. */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { buildCore } from './build-core.js';

const { npm_command: command, _PACOTE_NO_PREPARE_: fetched } = process.env;

// Only an install from git needs the site right away. npm then runs this script a second time, which finds core up to date.
if (fetched !== undefined) execSync('npm run build', { stdio: 'inherit' });
// `npx zootrope` in a checkout installs it once more, and should answer with what has been built.
else if (command !== 'exec' || !existsSync('dist/core/node/cli.js')) await buildCore();
