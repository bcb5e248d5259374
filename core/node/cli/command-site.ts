import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { isIPv6, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serveSite } from './serve-site.ts';
import { UsageError } from '../wire/usage-error.ts';
import { packageFile } from '../wire/version.ts';
import type { Options } from './options.ts';

const built = fileURLToPath(new URL('dist/site', packageFile('package.json')));

const reasons: Readonly<Record<string, string>> = { EADDRINUSE: 'is taken', EACCES: 'needs more privileges' };

/** `zootrope site`: serves the built site until Ctrl-C. @throws {UsageError} */
export async function siteCommand(operands: string[], options: Options, folder = built): Promise<number> {
  const { host = '127.0.0.1', port = '4173' } = options;
  if (operands.length > 0) throw new UsageError(`"site" takes no operand, and was given "${operands[0]}"`);
  if (!/^\d+$/.test(port) || Number(port) > 65_535)
    throw new UsageError(`--port takes a whole number from 0 to 65535, not "${port}"`);
  // To Node an empty host means every address.
  if (host === '') throw new UsageError('--host takes an address, such as 127.0.0.1');
  if (!existsSync(join(folder, 'index.html')))
    throw new UsageError('the site is not built; run "npm run build" in the checkout of Zootrope');
  const server = await serveSite(folder, host, Number(port)).catch((error: unknown) => {
    const { code = '' } = error as NodeJS.ErrnoException;
    const why = reasons[code] ?? `cannot be used (${code})`;
    throw new UsageError(`port ${port} of ${host} ${why}; --port N and --host ADDRESS choose others`);
  });
  const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  process.stdout.write(`http://${isIPv6(host) ? `[${host}]` : host}:${(server.address() as AddressInfo).port}/\n`);
  process.stderr.write('Open this address in a browser. Ctrl-C stops the server.\n');
  await stopped;
  server.close();
  server.closeAllConnections();
  return 0;
}
