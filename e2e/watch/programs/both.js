/** Starts the program that its first argument names. Once that one is at work under the lock, it starts the second. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';

const [first, second] = process.argv.slice(2);
const start = (name) => spawn(process.execPath, [join(import.meta.dirname, `${name}.js`)], { stdio: 'inherit' });

start(first);
await fetch(process.env.SERVICE, { headers: { from: 'launcher' } });
start(second);
