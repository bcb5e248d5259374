// Prints the milliseconds of CPU for one warm tryCalls: node cpu-time.js CHECKOUT TEXT CLIENT
import { pathToFileURL } from 'node:url';
import { clients } from './clients.js';
import { texts } from './texts.js';

const [checkout, text, client] = process.argv.slice(2);
const { tryCalls } = await import(pathToFileURL(`${checkout}/dist/core/node/testing.js`));
const runs = 4;

async function run() {
  const { status, why } = await tryCalls(texts[text], clients[client]);
  if (status === 'unknown') throw new Error(why);
}

await run();
const began = process.cpuUsage();
for (let count = 0; count < runs; count++) await run();
const { user, system } = process.cpuUsage(began);
console.log((user + system) / 1000 / runs);
