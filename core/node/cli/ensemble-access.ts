/** The options that say how to connect to a real ensemble. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { getSystemErrorMap } from 'node:util';
import { decodeText } from '../../text/decode.ts';
import type { PlainCredential } from '../live/ensemble-sandbox.ts';
import { refuseKeyStore, type TlsOptions, withTls } from '../wire/tls.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { type Options, readAuth } from './options.ts';

export interface EnsembleAccess {
  auth: PlainCredential[];
  tls: TlsOptions | false;
}

const pemOptions = ['ca', 'cert', 'key'] as const;

/** Several times the size of a system's whole list of authorities. */
const maxPemBytes = 1024 * 1024;

/** @throws {UsageError} if a simulated run is given one of these options. */
export function refuseAccessWithoutOn(options: Options): void {
  const given = (['auth', 'tls', ...pemOptions] as const).find((name) => options[name] !== undefined);
  if (given && (options.on ?? 'sim') === 'sim') throw new UsageError(`--${given} requires --on HOST:PORT`);
}

/** `--ca`, `--cert` and `--key` each imply `--tls`. @throws {UsageError} */
export async function readAccess(options: Options): Promise<EnsembleAccess> {
  const auth = readAuth(options.auth);
  const given = pemOptions.filter((name) => options[name] !== undefined);
  if (!options.tls && given.length === 0) return { auth, tls: false };
  const tls: TlsOptions = {};
  for (const name of given) tls[name] = await readPem(name, options[name]!);
  asUsage('', () => withTls([], tls, '--'), TypeError);
  return { auth, tls };
}

/** The file may be a pipe, as in `--key <(openssl pkey -in encrypted.key)`. */
async function readPem(option: string, file: string): Promise<string> {
  if (file === '' || /-----|\n/.test(file)) throw new UsageError(`--${option} takes the name of a PEM file`);
  const bytes = await buffer(createReadStream(file, { end: maxPemBytes })).catch((error: unknown) => {
    const { errno = 0, code } = error as NodeJS.ErrnoException;
    // What isn't a file's name may be the key itself.
    const what = option === 'key' ? 'the file' : file;
    throw new UsageError(`--${option}: cannot read ${what}: ${getSystemErrorMap().get(errno)?.[1] ?? code}`);
  });
  if (bytes.length > maxPemBytes) throw new UsageError(`--${option}: ${file} is over 1 MB, too large for a PEM file`);
  asUsage('', () => refuseKeyStore(option, bytes, '--'), TypeError);
  const text = decodeText(bytes);
  if (option === 'key' && /BEGIN ENCRYPTED|,ENCRYPTED/.test(text))
    throw new UsageError(`--key: ${file} is encrypted; decrypt it with "openssl pkey"`);
  return text;
}
