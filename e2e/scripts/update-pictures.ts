/**
 * Accepts the pictures as they are drawn now:
 *
 *   npm run pictures           all of them
 *   npm run pictures -- -t ID  those of one lesson, primer or exercise
 *
 * It runs only the checks that end with "as pinned", so that it accepts no changed run or reply.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

const { values } = parseArgs({ options: { name: { type: 'string', short: 't', default: '' } } });
const pattern = `^(?=.*(?:${values.name})).* as pinned$`;
const vitest = ['node_modules/vitest/vitest.mjs', 'run', 'e2e/pictures', 'e2e/lessons', '--update', '-t', pattern];
const { status } = spawnSync(process.execPath, vitest, { cwd: join(import.meta.dirname, '../..'), stdio: 'inherit' });
process.exitCode = status ?? 1;
