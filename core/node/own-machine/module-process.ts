/** The process that imports a user's module: `module-process.js REQUEST`. It writes one `LoadResult` to file descriptor 3. */
import { writeFileSync } from 'node:fs';
import { type LoadRequest, readMachine } from './read-machine.ts';

/** Ends at once, whatever the module has left running or would do on exit. */
function send(result: string): void {
  writeFileSync(3, result);
  process.kill(process.pid, 'SIGKILL');
}

// What the module starts may fail without making its machine any less drawable.
process.on('uncaughtException', () => {});
void readMachine(JSON.parse(process.argv.splice(2)[0]!) as LoadRequest).then(send);
