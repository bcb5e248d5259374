import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { PortError } from '../serve.ts';
import { trialOutcome, type Trial } from './trial.ts';
import { readScript } from './fault-script.ts';
import { UsageError } from '../../wire/usage-error.ts';

/**
 * Lets a test control its trial over HTTP, from this machine only:
 *
 *   POST /faults   one fault per line, as in a script; times count from now
 *   GET /state     claims, faults and clients so far
 *   POST /stop     the same, and then resolves `stopped`, which ends the trial
 *
 * @param port 0 for any free port. @throws {PortError}
 */
export async function controlPort(port: number, trial: Trial) {
  let stop = () => {};
  const stopped = new Promise<void>((resolve) => (stop = resolve));

  async function answer(request: IncomingMessage): Promise<[status: number, body: unknown]> {
    // Browsers send an origin, and a web page that is open on this machine must not inject faults.
    if (request.headers.origin !== undefined) return [403, { error: 'not for web pages' }];
    const route = `${request.method} ${request.url}`;
    if (route === 'POST /faults') {
      for (const fault of readScript(await text(request), 'faults', trial.ensemble.servers)) trial.plan.add(fault);
    } else if (route === 'POST /stop') stop();
    else if (route !== 'GET /state')
      return [404, { error: `there is no ${route}; there are POST /faults, GET /state and POST /stop` }];
    return [200, trialOutcome(trial)];
  }

  const server = createServer((request, response) => {
    void answer(request)
      .catch((error: unknown): [number, unknown] => [
        error instanceof UsageError ? 400 : 500,
        { error: (error as Error).message },
      ])
      .then(([status, body]) => {
        response.writeHead(status, { 'Content-Type': 'application/json', Connection: 'close' });
        response.end(`${JSON.stringify(body)}\n`);
      });
  });
  server.listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    throw new PortError(port, (error as NodeJS.ErrnoException).code ?? String(error));
  }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stopped,
    async close() {
      server.close();
      await once(server, 'close');
    },
  };
}
