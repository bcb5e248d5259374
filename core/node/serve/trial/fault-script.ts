import { timeIn } from '../../../trace/time-in.ts';
import { UsageError } from '../../wire/usage-error.ts';

/** A fault for those who are served: what happens to which client or server, and when. */
export interface ServedFault {
  /** As it was written. */
  text: string;
  /** After the first client connected, or after `event`. */
  afterMs: number;
  event?: ClientTrigger;
  type: 'expire' | 'pause' | 'cut' | 'lose' | 'kill';
  /** A server, such as `server-2`, what names a client, or one of `roles`. */
  target: string;
  forMs?: number;
}

/** What a fault can wait for: a client holds a lock, or it writes to a path, while it holds a lock if both are given. */
export interface ClientTrigger {
  /** What names a client, or `anybody`. */
  who: string;
  lock?: string;
  path?: string;
}

/** The first client that does it. */
export const anybody = 'somebody';

/** Clients as the event makes them: the one that did it, and the one that waits for its lock. */
export const roles = { doer: 'them', next: 'the next in line' } as const;

const client = `(${roles.next}|\\S+)`;

const kinds: readonly [RegExp, ServedFault['type']][] = [
  [RegExp(`^expire ${client}$`), 'expire'],
  // The word of sentences for what becomes of a client here: its process runs on, and nobody hears it.
  [RegExp(`^partition (?!server-)${client} for (.+)$`), 'pause'],
  [RegExp(`^pause ${client} for (.+)$`), 'pause'],
  [RegExp(`^cut ${client}(?: for (.+))?$`), 'cut'],
  [RegExp(`^lose a reply to ${client}$`), 'lose'],
  [/^kill (\S+)(?: for (.+))?$/, 'kill'],
];

const examples = 'expire ana, pause ana for 6 s, cut ana, lose a reply to ana, kill server-1 for 5 s';

/**
 * Reads `2 s: expire ana`, `when ana holds /lock: cut ana`, `1 s after ana holds /lock: pause ana for 6 s` or
 * `when somebody writes /report under /lock: expire them`. Without a time it happens at once.
 *
 * @param servers all there are.
 * @throws {RangeError} in one line.
 */
export function readFault(text: string, servers: readonly string[]): ServedFault {
  const [, when = '0 s', what = ''] = /^(?:(.*?):\s+)?(.*)$/.exec(text) ?? [];
  for (const [form, type] of kinds) {
    const [, target, duration] = form.exec(what) ?? [];
    if (target === undefined) continue;
    const isServer = /^server-\d+$/.test(target);
    if (isServer && !servers.includes(target))
      throw new RangeError(`there is no ${target}; there is ${servers.join(', ')}`);
    if (type === 'kill' && !isServer) throw new RangeError(`only a server can be killed, not "${target}"`);
    if (isServer && (type === 'expire' || type === 'lose'))
      throw new RangeError(`"${what}" needs a client, not a server`);
    const length = duration === undefined ? {} : { forMs: readTime(duration) };
    const moment = readMoment(when);
    if (target === roles.doer && !moment.event)
      throw new RangeError(`"${what}" leaves open who that is; try when somebody holds /lock: ${what}`);
    if (target === roles.next && moment.event?.lock === undefined)
      throw new RangeError(`"${what}" leaves open in which line; try when somebody holds /lock: ${what}`);
    return { text, ...moment, type, target, ...length };
  }
  throw new RangeError(`"${what}" is not a fault; try ${examples}`);
}

function readMoment(text: string): Pick<ServedFault, 'afterMs' | 'event'> {
  const [, after, who, action = ''] = /^(?:when|(.+) after) (\S+) ((?:holds|writes) \/.*)$/.exec(text) ?? [];
  const [, held, path, lock = held] = /^(?:holds (\/\S+)|writes (\/\S+)(?: under (\/\S+))?)$/.exec(action) ?? [];
  if (who === undefined || (lock ?? path) === undefined) return { afterMs: readTime(text) };
  const event = { who, ...(lock !== undefined && { lock }), ...(path !== undefined && { path }) };
  return { afterMs: after === undefined ? 0 : readTime(after), event };
}

function readTime(text: string): number {
  const ms = timeIn(text);
  if (ms === undefined)
    throw new RangeError(`"${text}" is not a time; try 2 s, 500 ms, when ana holds /lock, 1 s after ana holds /lock`);
  return ms;
}

/**
 * Reads one fault a line; a line that begins with `#` is a comment.
 *
 * @param name of the file, for errors.
 * @throws {UsageError} with file and line.
 */
export function readScript(text: string, name: string, servers: readonly string[]): ServedFault[] {
  return text.split('\n').flatMap((line, index) => {
    const fault = line.trim();
    if (fault === '' || fault.startsWith('#')) return [];
    try {
      return [readFault(fault, servers)];
    } catch (error) {
      if (error instanceof RangeError) throw new UsageError(`${name}:${index + 1}: ${error.message}`);
      throw error;
    }
  });
}
