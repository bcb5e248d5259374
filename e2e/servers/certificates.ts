import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findOrInstall } from './apt.ts';
import { outputOf, runProgram } from './find-program.ts';
import type { Finding } from './finding.ts';

export function findOpenSsl(): Finding<string> {
  const install = process.platform === 'darwin' ? 'brew install openssl@3' : 'install OpenSSL 3';
  return findOrInstall(openSsl3, ['openssl'], `${install}, and put it first on the PATH`);
}

/** OpenSSL 1 has no `req -CA`, and neither has LibreSSL, which macOS installs as `openssl`. */
function openSsl3(): Finding<string> {
  const { found, missing } = outputOf('openssl', 'version');
  if (missing !== undefined) return { missing };
  return /^OpenSSL [3-9]/.test(found) ? { found } : { missing: `openssl is ${found}, not OpenSSL 3 or newer` };
}

/**
 * Writes NAME.pem and NAME.key for `ca`, for `server` and `client`, which it signs, and for `stranger`, which it doesn't.
 * The server's certificate is for `localhost`, and not for its address.
 *
 * @returns the lines of zoo.cfg for a TLS port that requires a client certificate.
 */
export async function makeCertificates(folder: string, port: number): Promise<Record<string, string | number>> {
  const at = (file: string) => join(folder, file);
  const make = (name: string, more = '') => {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key`;
    const command = `req -x509 -days 2 -subj /CN=${name} ${key} -out ${name}.pem ${more}`;
    return runProgram('openssl', command.trim().split(' '), { cwd: folder });
  };
  const signed = '-CA ca.pem -CAkey ca.key -addext subjectAltName=DNS:localhost';
  await make('ca');
  await Promise.all([make('server', signed), make('client', `${signed},IP:127.0.0.1`), make('stranger')]);
  writeFileSync(at('store.pem'), Buffer.concat(['server.key', 'server.pem'].map((file) => readFileSync(at(file)))));
  return {
    secureClientPort: port,
    secureClientPortAddress: '127.0.0.1',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.keyStore.location': at('store.pem'),
    'ssl.trustStore.location': at('ca.pem'),
  };
}
