import * as v from 'valibot';
import { clientPresets, type ClientBehaviour } from '../../machines/session/behaviour.ts';
import type { Credential } from '../../machines/session/events.ts';
import { maxFrameBytes } from '../../zk/frames.ts';
import { checkOptions, numberThat, strictOptions } from '../wire/check-options.ts';
import { isClientName, maxNameLength } from '../wire/client-name.ts';
import type { TlsOptions } from '../wire/tls.ts';
import { base64, type Data, isData } from './arguments.ts';
import { requestLimit } from './requests.ts';

/** The options of {@link connect}. */
export interface ClientOptions {
  /**
   * What to call this client in a test's faults (`expire ana`) and in pictures. The name is also the data of the
   * client's lock znodes. It has up to 40 letters, digits and `._:@-`, and begins with a letter or a digit. Avoid names
   * that already mean something in a fault, such as `server-1`, `client-2` and `them`. ZooKeeper's protocol has no
   * field for a name, so on each connection the client asks whether `/zootrope-client-name=NAME` exists, and a
   * simulated ensemble reads the name from that request.
   */
  name?: string;
  /**
   * The session timeout to ask for. {@link ZooKeeper.timeoutMs} is the one that the server granted.
   * @default 10,000
   */
  timeoutMs?: number;
  /**
   * How long `connect` keeps trying. Finding out why it failed can take 2 s more.
   * @default `timeoutMs`
   */
  connectWithinMs?: number;
  /**
   * How long {@link ZooKeeper.close} waits for the ensemble to confirm.
   * @default 2,000
   */
  closeWithinMs?: number;
  /**
   * Encrypts the connection, and verifies each server's certificate and name. `true` trusts Node's certificate
   * authorities, and sends no client certificate.
   * @default `false`
   */
  tls?: boolean | TlsOptions;
  /** Credentials to present on every connection, such as `[{ scheme: 'digest', auth: 'name:password' }]`. */
  auth?: readonly { scheme: string; auth: Data }[];
  /**
   * The largest request to send. Set it to your servers' `jute.maxbuffer`. A larger request fails with
   * `MarshallingError` without being sent, because the server would close the connection.
   * @default 1,048,575, as in ZooKeeper
   */
  maxRequestBytes?: number;
  /**
   * Which client library to behave like: one of {@link clientPresets}, or an object with all the fields of one.
   * @default `clientPresets.zooKeeper38`
   */
  behaviour?: ClientBehaviour;
  /**
   * Whether to confirm the session with a majority of the servers while the client holds or waits for something.
   * @default `true`, with every preset
   * @see docs/client/sessions.md#notice-a-server-that-is-cut-off
   */
  probeQuorum?: boolean;
  /**
   * A file in which to record the session, its locks, and the process's retries and breakers. The client replaces the
   * file in the background, soon after a session or a lock changes its state, and otherwise about once a second while
   * there are new steps. The trace is complete when `close()` resolves or the process exits, and a process that is
   * killed leaves a valid trace up to the latest update. An earlier `ana.ndjson` is renamed to `ana.1.ndjson`, or to
   * the next free number. Clients in one process may share a file. `connect` rejects if the file can't be created, but
   * a later failure to write is only a warning.
   * @see docs/watch.md#record-without-watch
   */
  trace?: string;
}

/** The longest time that the protocol and Node's timers can express, and also the largest request. */
const maxInt32 = 2 ** 31 - 1;

interface Settings extends Required<Omit<ClientOptions, 'name' | 'tls' | 'trace' | 'auth'>> {
  auth: Credential[];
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
  const limits = { timeoutMs, connectWithinMs, closeWithinMs, maxRequestBytes };
  return { ...limits, auth: readAuth(auth, maxRequestBytes), behaviour, probeQuorum };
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
