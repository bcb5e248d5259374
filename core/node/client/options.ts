import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { clientPresets, type ClientBehaviour } from '../../machines/session/behaviour.ts';
import type { Credential } from '../../machines/session/events.ts';
import { maxFrameBytes } from '../../zk/frames.ts';
import { checkOptions, numberThat, strictOptions } from '../wire/check-options.ts';
import { isClientName, maxNameLength } from '../wire/client-name.ts';
import type { TlsOptions } from '../wire/tls.ts';
import { base64, type Data, isData } from './arguments.ts';
import { requestLimit } from './requests.ts';

export interface ClientOptions {
  /** What faults (`expire ana`), `zootrope who --data` and `zootrope open` call this client: one word. */
  name?: string;
  /** The session timeout to ask for, 10 s by default. The ensemble may grant another: see `ZooKeeper.timeoutMs`. */
  timeoutMs?: number;
  /** How long to wait for the first connection; by default as long as `timeoutMs`. */
  connectWithinMs?: number;
  /** How long `close()` waits for the ensemble to confirm, 2 s by default. */
  closeWithinMs?: number;
  /** Connects with TLS, and verifies each server's certificate and name. `true` trusts Node's certificate authorities. */
  tls?: boolean | TlsOptions;
  /** Credentials to present on every connection; for the scheme `digest`, `name:password`. */
  auth?: readonly { scheme: string; auth: Data }[];
  /**
   * The largest request to send: the servers' `jute.maxbuffer`, by default ZooKeeper's own, 1 MB. A larger one fails at
   * once; sending it would cost the connection.
   */
  maxRequestBytes?: number;
  /** Which client library to behave like: one of `clientPresets`, by default `zooKeeper38`. */
  behaviour?: ClientBehaviour;
  /**
   * Whether to confirm the session with a quorum while holding or waiting for something, at the cost of one small write
   * every third of the timeout. On by default, with every preset.
   */
  probeQuorum?: boolean;
  /** A file that is kept up to date with a trace of this session, for the debugger, `figure`, `check` and `open`. */
  trace?: string;
}

/** The longest time that the protocol and Node's timers can express, and also the largest request. */
const maxInt32 = 2 ** 31 - 1;

interface Settings extends Required<Omit<ClientOptions, 'name' | 'tls' | 'trace' | 'auth'>> {
  auth: Credential[];
  /** Whether `behaviour` is a preset other than our own. */
  imitates: boolean;
}

function wholeNumberOf(unit: string): v.GenericSchema<unknown, number | undefined> {
  const isValid = (value: number) => Number.isInteger(value) && value >= 1 && value <= maxInt32;
  return v.optional(numberThat(isValid, `a whole number of ${unit} from 1 to ${maxInt32}`));
}

/**
 * The options that `connect` and `sessionOn` share. `readAuth` and `withTls` check the two that hold secrets, because a
 * schema's message repeats the value.
 *
 * @internal
 */
export const sessionEntries = {
  timeoutMs: wholeNumberOf('milliseconds'),
  name: v.optional(
    v.custom<string>(isClientName, `one word of up to ${maxNameLength} characters, such as ana or web-1`),
  ),
  auth: v.optional(v.unknown()),
  tls: v.optional(v.unknown()),
  probeQuorum: v.optional(v.boolean('true or false')),
  trace: v.optional(v.custom((file) => typeof file === 'string' || file instanceof URL, 'the name of a file')),
};

const clientOptions = strictOptions({
  ...sessionEntries,
  connectWithinMs: wholeNumberOf('milliseconds'),
  closeWithinMs: wholeNumberOf('milliseconds'),
  maxRequestBytes: wholeNumberOf('bytes'),
  behaviour: v.optional(v.custom(isBehaviour, 'one of clientPresets, or an object with all its fields')),
} satisfies Record<keyof ClientOptions, unknown>);

const imitations = Object.values(clientPresets).filter((preset) => preset !== clientPresets.zooKeeper38);

/**
 * Fills in the defaults, and catches here what would otherwise fail inside a socket's callback, where no caller can.
 *
 * @throws {TypeError} for an unknown option or an invalid value.
 * @internal
 */
export function readOptions(
  options: ClientOptions,
  caller = 'connect',
  schema: v.GenericSchema = clientOptions,
): Settings {
  checkOptions(schema, options, `${caller}: options`);
  const { timeoutMs = 10_000, closeWithinMs = 2000, behaviour = clientPresets.zooKeeper38 } = options;
  const { connectWithinMs = timeoutMs, maxRequestBytes = maxFrameBytes, auth = [], probeQuorum = true } = options;
  const imitates = imitations.some((preset) => isDeepStrictEqual(preset, behaviour));
  const limits = { timeoutMs, connectWithinMs, closeWithinMs, maxRequestBytes };
  return { ...limits, auth: readAuth(auth, maxRequestBytes), behaviour, imitates, probeQuorum };
}

/** A credential too large for the server would end every connection. */
function readAuth(auth: unknown, maxRequestBytes: number): Credential[] {
  if (!Array.isArray(auth) || !auth.every(isCredential))
    throw new TypeError('auth must be a list such as [{ scheme: "digest", auth: "name:password" }]');
  return auth.map(({ scheme, auth }) => {
    const credential = { scheme, auth: base64(auth) };
    try {
      requestLimit(maxRequestBytes).measure({ op: 'auth', ...credential }, false);
    } catch (error) {
      throw new TypeError((error as Error).message, { cause: error });
    }
    return credential;
  });
}

function isCredential(value: unknown): value is { scheme: string; auth: Data } {
  const { scheme, auth, ...unknown } = (value ?? {}) as Record<string, unknown>;
  return typeof scheme === 'string' && isData(auth) && Object.keys(unknown).length === 0;
}

function isBehaviour(value: unknown): boolean {
  return isLike(value, Object.values(clientPresets));
}

/** Whether each part matches some preset: any number for a number, and one of the presets' strings for a string. */
function isLike(value: unknown, models: readonly unknown[]): boolean {
  if (typeof value === 'number') return value >= 0 && models.some((model) => typeof model === 'number');
  if (typeof value !== 'object' || value === null) return models.includes(value);
  const records = models.filter((model) => typeof model === 'object' && model !== null) as Record<string, unknown>[];
  const modelsOf = (field: string) => records.map((record) => record[field]);
  const isPart = (field: string) => isLike((value as Record<string, unknown>)[field], modelsOf(field));
  const fields = new Set([...Object.keys(records[0] ?? {}), ...Object.keys(value)]);
  return records.length > 0 && [...fields].every(isPart);
}
