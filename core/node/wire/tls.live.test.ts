/** On a server whose chain is root, issuer, server. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { beforeAll, describe, expect, test } from 'vitest';
import { findOpenSsl } from '../../../e2e/servers/certificates.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { ask } from './socket.ts';
import { type TlsOptions, withTls } from './tls.ts';

describe('TLS', needs(findOpenSsl()), () => {
  let [folder, port] = ['', 0];
  const read = (file: string) => readFileSync(join(folder, file));
  const openssl = (line: string) => execFileSync('openssl', line.trim().split(' '), { cwd: folder, stdio: 'pipe' });

  function certify(file: string, name: string, by?: string): void {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${file}.key`;
    openssl(`req -x509 -subj /CN=${name} ${key} -out ${file}.pem ${by ? `-CA ${by}.pem -CAkey ${by}.key` : ''}`);
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
    certify('root', 'root');
    certify('issuer', 'issuer', 'root');
    certify('sibling', 'sibling', 'root');
    certify('namesake', 'issuer', 'root');
    certify('server', 'zk.test', 'issuer');
    openssl('pkcs12 -export -in server.pem -inkey server.key -passout pass:secret -out store.p12');
    const cert = Buffer.concat(['server.pem', 'issuer.pem', 'root.pem'].map(read));
    const server = createServer({ key: read('server.key'), cert }, (socket) => {
      socket
        .on('error', () => undefined)
        .resume()
        .end(`hello ${String(Reflect.get(socket, 'servername'))}!`);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    ({ port } = server.address() as AddressInfo);
    return () => {
      server.close();
      rmSync(folder, { recursive: true });
    };
  });

  test.each<[string, TlsOptions, string]>([
    ['root', { servername: 'zk.test.' }, 'hello zk.test!'],
    ['issuer', {}, 'hello zk.test!'],
    ['issuer', { servername: 'other.test.' }, 'is for another name'],
    ['issuer', { allowPartialTrustChain: false }, 'is not trusted'],
    ['sibling', {}, 'is not trusted'],
    ['namesake', {}, 'is not trusted'],
  ])('trusting the %s, with %j: %s', async (ca, options, answer) => {
    const [server] = withTls([{ host: '127.0.0.1', port }], {
      ca: read(`${ca}.pem`),
      servername: 'zk.test',
      ...options,
    });
    const { bytes, tlsMismatch } = await ask(server!, 'ruok', 30_000);
    expect(tlsMismatch ?? String(bytes)).toContain(answer);
  });

  test.each<[string, () => TlsOptions]>([
    ['tls.pfx is a Java key store', () => ({ pfx: Buffer.from('feedfeed00000002', 'hex') })],
    ['tls.ca is a PKCS #12 key store', () => ({ ca: read('store.p12') })],
    ['not a file name', () => ({ pfx: 'store.p12' })],
    ['tls.passphrase is missing', () => ({ pfx: read('store.p12') })],
  ])('a key store that cannot be used is explained: %s', (message, options) => {
    expect(() => withTls([], options())).toThrow(message);
  });
});
