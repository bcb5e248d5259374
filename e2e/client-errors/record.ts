/**
 * Records how the wrappers of built checkouts treat real clients' errors, as columns of table.csv:
 *
 *   node e2e/run.js client-errors/record.ts VERSION=CHECKOUT…
 *
 * After adding a client or a failure, record every release again.
 */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { reactionsOf, readTable, writeTable } from './reactions.ts';

const table = readTable();
for (const argument of process.argv.slice(2)) {
  const [version, checkout] = argument.split('=');
  if (!version || !checkout) throw new Error(`expected VERSION=CHECKOUT, not "${argument}"`);
  const require = createRequire(resolve(checkout, 'package.json'));
  table[version] = await reactionsOf(require('zootrope/machines') as never);
}
writeTable(table);
