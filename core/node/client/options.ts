import { isDeepStrictEqual } from 'node:util';
import { clientPresets, type ClientBehaviour } from '../../machines/session/behaviour.ts';
import type { Credential } from '../../machines/session/events.ts';
import { maxFrameBytes } from '../../zk/frames.ts';
import { isClientName, maxNameLength } from '../wire/client-name.ts';
import type { TlsOptions } from '../wire/tls.ts';
import { base64, type Data, isData, formatValue, validClientOptions } from './arguments.ts';
import { namesOf } from './option-names.ts';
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
   * every third of the timeout. On by default, except with a preset that imitates another library.
   */
  probeQuorum?: boolean;
  /** A file to which the steps of locks, elections and registrations are appended. `zootrope open` draws it. */
  trace?: string;
}

/** The longest time that the protocol and Node's timers can express, and also the largest request. */
const maxInt32 = 2 ** 31 - 1;

interface Settings extends Required<Omit<ClientOptions, 'name' | 'tls' | 'trace' | 'auth'>> {
  auth: Credential[];
  /** Whether `behaviour` is a preset other than our own. */
  imitates: boolean;
}

const names = namesOf<ClientOptions>({
  timeoutMs: true,
  connectWithinMs: true,
  closeWithinMs: true,
  auth: true,
  maxRequestBytes: true,
  behaviour: true,
  trace: true,
  name: true,
  tls: true,
  probeQuorum: true,
});

const imitations = Object.values(clientPresets).filter((preset) => preset !== clientPresets.zooKeeper38);

/**
 * Fills in the defaults, and catches here what would otherwise fail inside a socket's callback, where no caller can.
 * @throws {TypeError} for a misspelt option or an invalid value.
 */
export function readOptions(options: ClientOptions): Settings {
  validClientOptions(options, names);
  const { timeoutMs = 10_000, closeWithinMs = 2000, behaviour = clientPresets.zooKeeper38, trace } = options;
  const { connectWithinMs: waitMs = timeoutMs, maxRequestBytes = maxFrameBytes, auth = [] } = options;
  // It only sets a timer, so 0.1.0 also took a fraction, or a number as text.
  const connectWithinMs = waitMs > 0 ? Math.ceil(waitMs) : waitMs;
  for (const [name, value] of Object.entries({ timeoutMs, connectWithinMs, closeWithinMs, maxRequestBytes })) {
    if (Number.isInteger(value) && value >= 1 && value <= maxInt32) continue;
    const unit = name === 'maxRequestBytes' ? 'bytes' : 'milliseconds';
    throw new TypeError(`${name} must be a whole number of ${unit} from 1 to ${maxInt32}, not ${String(value)}`);
  }
  if (trace !== undefined && typeof trace !== 'string' && !((trace as unknown) instanceof URL))
    throw new TypeError(`trace must be the name of a file, not ${formatValue(trace)}`);
  if (options.name !== undefined && !isClientName(options.name))
    throw new TypeError(
      `name must be one word of up to ${maxNameLength} characters, such as ana or web-1, not ${formatValue(options.name)}`,
    );
  if (!isBehaviour(behaviour)) throw new TypeError('behaviour must be one of clientPresets, or have all its fields');
  const imitates = imitations.some((preset) => isDeepStrictEqual(preset, behaviour));
  const { probeQuorum = !imitates } = options;
  if (typeof probeQuorum !== 'boolean')
    throw new TypeError(`probeQuorum must be true or false, not ${formatValue(probeQuorum)}`);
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
  const { scheme, auth } = (value ?? {}) as Record<string, unknown>;
  return typeof scheme === 'string' && isData(auth);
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
  return records.length > 0 && Object.keys(records[0]!).every(isPart);
}
