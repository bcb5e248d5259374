/** Checks a user's TLS options, and applies them to servers. No message repeats a value, which may be a key. */
import { AsyncResource } from 'node:async_hooks';
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { checkServerIdentity, type ConnectionOptions, createSecureContext, type SecureContext } from 'node:tls';
import { nearestOption } from './nearest-option.ts';
import type { ServerAddress } from './servers.ts';

const optionNames = [
  'ca',
  'cert',
  'key',
  'pfx',
  'passphrase',
  'crl',
  'allowPartialTrustChain',
  'ciphers',
  'minVersion',
  'maxVersion',
  'servername',
  'checkServerIdentity',
  'rejectUnauthorized',
] as const;

/**
 * The fields of the option `tls`: `ca`, `cert`, `key`, `pfx`, `passphrase`, `crl`, `allowPartialTrustChain`, `ciphers`,
 * `minVersion`, `maxVersion`, `servername`, `checkServerIdentity` and `rejectUnauthorized`. They work as in Node's
 * `tls.connect`, so certificates and keys are the contents of files, not their names.
 *
 * Unlike in Node, an intermediate authority in `ca` is trusted without its root, unless you set
 * `allowPartialTrustChain: false`. `rejectUnauthorized: false` works, but lets anyone pose as the server.
 */
export type TlsOptions = Pick<ConnectionOptions, (typeof optionNames)[number]>;

/**
 * @param tls `true` trusts Node's certificate authorities, and presents no certificate.
 * @param prefix of an option's name in messages.
 * @returns the servers, to be dialled with TLS if it is asked for.
 * @throws {TypeError}
 */
export function withTls(
  servers: readonly ServerAddress[],
  tls: boolean | TlsOptions = false,
  prefix = 'tls.',
): ServerAddress[] {
  if (tls === false) return [...servers];
  const options = tls === true ? {} : tls;
  checkShape(options);
  const secureContext = secureContextOf(options, prefix);
  // A reconnection may start from the request of any caller.
  const checkName = AsyncResource.bind(options.checkServerIdentity ?? checkServerIdentity);
  return servers.map((server) => {
    const name = options.servername || server.host;
    const connection: ConnectionOptions = {
      secureContext,
      rejectUnauthorized: options.rejectUnauthorized !== false,
      // RFC 6066 allows neither an address nor a trailing dot here.
      servername: isIP(name) > 0 ? undefined : name.replace(/\.$/, ''),
      // The host that is dialled may be a proxy, or one address of the name.
      checkServerIdentity: (_dialled, certificate) => checkName(name, certificate),
    };
    return { ...server, tls: { connection, hasCertificate: (options.cert ?? options.pfx) !== undefined } };
  });
}

function checkShape(options: TlsOptions): void {
  if (Object.prototype.toString.call(options) !== '[object Object]')
    throw new TypeError('tls must be true, or options such as { ca, cert, key }');
  const types: Partial<Record<string, string>> = {
    passphrase: 'string',
    servername: 'string',
    checkServerIdentity: 'function',
    rejectUnauthorized: 'boolean',
    allowPartialTrustChain: 'boolean',
  };
  for (const [name, value] of Object.entries<unknown>(options)) {
    if (value === undefined) continue;
    if (!(optionNames as readonly string[]).includes(name))
      throw new TypeError(
        `tls can have ${nearestOption(name, optionNames) ?? optionNames.join(', ')}, but not ${name}`,
      );
    if (name in types && typeof value !== types[name]) throw new TypeError(`tls.${name} must be a ${types[name]}`);
  }
}

function secureContextOf(options: TlsOptions, prefix: string): SecureContext {
  const [cert, key] = [`${prefix}cert`, `${prefix}key`];
  for (const name of ['ca', 'cert', 'key', 'pfx'] as const) refuseKeyStore(name, options[name], prefix);
  if (typeof options.pfx === 'string' || textOf(options.pfx).includes('-----BEGIN'))
    throw new TypeError(
      `${prefix}pfx must be the bytes of a PKCS #12 file, not a file name or text: readFileSync('client.p12')`,
    );
  if ((options.cert === undefined) !== (options.key === undefined))
    throw new TypeError(`a client certificate needs both ${cert} and ${key}`);
  // Node ignores a `ca` that it can't read, and an empty key.
  for (const name of ['ca', 'cert'] as const)
    if (options[name] !== undefined && ![options[name]].flat().every(isCertificate))
      throw new TypeError(`${prefix}${name} must hold a certificate in PEM format (BEGIN CERTIFICATE)`);
  if (options.key !== undefined && !Array.isArray(options.key) && !textOf(options.key).includes('PRIVATE KEY-----'))
    throw new TypeError(`${key} must hold a private key in PEM format (BEGIN PRIVATE KEY)`);
  try {
    const { allowPartialTrustChain = lacksRoot(options.ca) } = options;
    return createSecureContext({ ...options, allowPartialTrustChain });
  } catch (error) {
    const { code, reason, message } = error as Error & { code?: string; reason?: string };
    const why =
      code === 'ERR_OSSL_X509_KEY_VALUES_MISMATCH'
        ? `${key} is not the key of ${cert}`
        : message === 'mac verify failure'
          ? `${prefix}passphrase is missing, or is not the password of ${prefix}pfx`
          : `the certificate, key or passphrase cannot be used: ${reason ?? message.split('. Received')[0]}`;
    // oxlint-disable-next-line preserve-caught-error -- Node's own message may quote the value.
    throw new TypeError(why);
  }
}

/** @throws {TypeError} saying how to convert a key store that this option can't take. */
export function refuseKeyStore(option: string, value: unknown, prefix: string): void {
  const magic = value instanceof Uint8Array ? Buffer.from(value.subarray(0, 8)).toString('hex') : '';
  const toPkcs12 = '"keytool -importkeystore -srckeystore FILE -destkeystore store.p12"';
  const toPem = `"openssl pkcs12 -in store.p12 ${option === 'key' ? '-nocerts -nodes' : '-nokeys'} -out ${option}.pem"`;
  if (/^(feedfeed|cececece)/.test(magic)) {
    const steps = option === 'pfx' ? toPkcs12 : `${toPkcs12}, then ${toPem}`;
    throw new TypeError(`${prefix}${option} is a Java key store (JKS); convert it with ${steps}`);
  }
  // An ASN.1 sequence that starts with version 3.
  if (option !== 'pfx' && /^30(80|82.{4}|83.{6})020103/.test(magic))
    throw new TypeError(`${prefix}${option} is a PKCS #12 key store; convert it to PEM with ${toPem}`);
}

/** Whether an authority is named without its issuer. Java trusts it as it is, while OpenSSL by default insists on the root. */
function lacksRoot(ca: TlsOptions['ca']): boolean {
  const pems = [ca].flat().flatMap((file) => textOf(file).split(/(?=-----BEGIN )/));
  const authorities = pems.filter(isCertificate).map((pem) => new X509Certificate(pem));
  return authorities.some(({ issuer }) => !authorities.some(({ subject }) => subject === issuer));
}

function isCertificate(value: unknown): boolean {
  try {
    return new X509Certificate(textOf(value)).raw.length > 0;
  } catch {
    return false;
  }
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return value;
  return value instanceof Uint8Array ? new TextDecoder().decode(value) : '';
}
