/** Parses scripts for `serve`: the fault sentences of the language, with the names and events of real clients. */
import { refuseAmbiguity } from '../../../authoring/language/parse/ambiguity.ts';
import { eventForms, writeForms } from '../../../authoring/language/parse/events.ts';
import { parseFaultSentence, roles, type FaultSentence } from '../../../authoring/language/parse/faults.ts';
import { matchAny, type Form, type Value } from '../../../authoring/language/parse/form.ts';
import { tokenize, type Token } from '../../../authoring/language/parse/tokens.ts';
import {
  canInject,
  classifyTarget,
  describeRefusal,
  faultKinds,
  isServer,
} from '../../../simulator/scenario/faults.ts';
import { plainSpaces } from '../../../text/plain-spaces.ts';
import { formatDuration } from '../../../text/duration.ts';
import { UsageError } from '../../../text/usage-error.ts';
import { checkPattern } from './path-pattern.ts';

/** A line of a script. Its targets are servers, names of clients, or `roles`. */
export interface ServedFault extends FaultSentence {
  /** As it was written. */
  text: string;
  /** After the first client connected, or after `event`. */
  afterMs: number;
  event?: ClientTrigger;
}

/** What a fault can wait for: a client holds a lock, or it writes to a path, while it holds a lock if both are given. */
export interface ClientTrigger {
  /** The name of a client, or `anybody`. */
  who: string;
  /** A path, or `theLock`. */
  lock?: string;
  path?: string;
}

type Adapt = (fault: ServedFault) => ServedFault;

/** The first client that does it. */
export const anybody = 'somebody';

/** The lock that `--check` names, or else the only one in use. */
export const theLock = 'the lock';

export const largestScriptMb = 1;
const mostFaults = 10_000;
/** Parsing takes quadratic time in the length of a line. */
const longestLine = 1000;
/** A longer timer would fire at once. */
const longestDays = 24;

/**
 * Parses one fault per line; a line that begins with `#` is a comment.
 *
 * @param name of the file, for errors.
 * @param adapt changes a fault, or refuses it with a `RangeError`, before its targets are checked.
 * @throws {UsageError} with file and line.
 */
export function readScript(text: string, name: string, servers: readonly string[], adapt?: Adapt): ServedFault[] {
  const lines = plainSpaces(text)
    .split('\n')
    .map((line, index) => ({ line: line.trim(), number: index + 1 }))
    .filter(({ line }) => line !== '' && !line.startsWith('#'));
  if (lines.length > mostFaults) throw new UsageError(`${name} has ${lines.length} faults; the limit is ${mostFaults}`);
  return lines.map(({ line, number }) => {
    try {
      if (line.length > longestLine) throw new RangeError(`a fault has at most ${longestLine} characters`);
      return { ...readFault(line.replace(/\s+/g, ' '), servers, adapt), text: line };
    } catch (error) {
      throw error instanceof RangeError ? new UsageError(`${name}:${number}: ${shortened(error.message)}`) : error;
    }
  });
}

/** Cuts the middle out of a message that quotes long input. Its end says what would be right. */
export function shortened(message: string): string {
  return message.length <= 300 ? message : `${message.slice(0, 100)}…${message.slice(-150)}`;
}

const examples = 'expire ana, pause ana for 6 s, cut ana, lose a reply to ana, kill server-1 for 5 s';

/**
 * Parses `2 s: expire ana`, `when ana holds /lock: cut ana` or `when somebody writes /report under /lock: expire them`.
 * A fault without a trigger happens at once.
 *
 * @throws {RangeError} with a one-line message.
 */
export function readFault(text: string, servers: readonly string[], adapt: Adapt = (fault) => fault): ServedFault {
  refuseAmbiguity(text);
  const [, when = '0 s', what = ''] = /^(?:(.*?):\s+)?(.*)$/.exec(text) ?? [];
  const served = inServedForm(what, servers);
  const sentence = parseWithAnyName(served) ?? parseEndless(served);
  if (!sentence) {
    const [, duration] = / for (.+)$/.exec(what) ?? [];
    if (duration !== undefined) parseTime(duration);
    throw new RangeError(`"${what}" is not a fault; try ${examples}`);
  }
  // We can't freeze somebody else's process, so `pause` has always meant a partition for a client.
  const isClientPause = sentence.type === 'pause' && !sentence.targets.some(isServer);
  const fault = adapt({ text, ...sentence, ...(isClientPause && { type: 'partition' }), ...parseTrigger(when) });
  if (Math.max(fault.afterMs, fault.forMs ?? 0) > longestDays * 86_400_000)
    throw new RangeError(`"${text}" takes too long; a time is at most ${longestDays} days`);
  for (const target of fault.targets) checkTarget(fault, target, what, servers);
  return fault;
}

/** A text has other words for two faults that a served ensemble can make. */
function inServedForm(what: string, servers: readonly string[]): string {
  const lostReply = /^drop the next message from (?:the server|zookeeper|server-\d+) to (.+)$/i.exec(what)?.[1];
  if (lostReply !== undefined) return `lose a reply to ${lostReply}`;
  return servers.length === 1 ? what.replace(/^(kill|pause|cut) the server\b/, '$1 server-1') : what;
}

/** @returns the nearest fault that a served ensemble can make. */
function alternativeTo({ type, targets, forMs }: ServedFault): string | undefined {
  const client = targets.find((name) => !isServer(name) && !['server', 'zookeeper'].includes(name.toLowerCase()));
  if (client === undefined) return undefined;
  if (type === 'drop' || type === 'loseRequest') return `lose a reply to ${client}`;
  if (type === 'delay') return `partition ${client} for ${formatDuration(forMs!)}`;
  return type === 'kill' || type === 'terminate' ? `expire ${client}` : undefined;
}

/** Unlike a text, a test can end a pause or a partition itself, so it needn't give a duration. */
function parseEndless(text: string): FaultSentence | undefined {
  const { type, targets = [] } = parseWithAnyName(`${text} for 1 s`) ?? {};
  return type === 'pause' || type === 'partition' ? { type, targets } : undefined;
}

/** Whether a fault stays in effect until its time is up or it is healed. */
export function isLasting({ type, forMs }: ServedFault): boolean {
  return forMs !== undefined || type === 'pause' || type === 'partition' || type === 'kill';
}

function checkTarget(fault: ServedFault, target: string, what: string, servers: readonly string[]): void {
  const { type, event } = fault;
  const kind = classifyTarget(type, target);
  if (kind === 'server' && !servers.includes(target))
    throw new RangeError(`there is no ${target}; there is ${servers.join(', ')}`);
  const isOtherService = kind === 'service' && target !== 'server' && target !== 'zookeeper';
  if (isOtherService || !canInject('serve', type, kind)) {
    const nearest = alternativeTo(fault);
    throw new RangeError(
      describeRefusal('serve', what) + (nearest === undefined ? '' : `. The nearest is "${nearest}"`),
    );
  }
  if (type === 'partition' && kind === 'server' && servers.length === 1)
    throw new RangeError(
      `"${what}" cuts a server off from the others, so it needs --servers 3, or the option servers: 3. To silence the only server, pause it`,
    );
  if (faultKinds[type].needsServers === 'several' && servers.length === 1)
    throw new RangeError(`"${what}" needs --servers 3, or the option servers: 3`);
  if (target === roles.actor && !event)
    throw new RangeError(`"${what}" doesn't say who that is; try when somebody holds /lock: ${what}`);
  if (target === roles.next && event?.lock === undefined)
    throw new RangeError(`"${what}" doesn't say for which lock; try when somebody holds /lock: ${what}`);
}

/**
 * A client's name can be anything without a space, such as `0x1a` or `Web.example:80`, which the tokenizer would split
 * or put in lower case. So each word in turn is replaced by a plain name, until the sentence parses with it as its target.
 */
function parseWithAnyName(text: string): FaultSentence | undefined {
  const plainName = 'some-client';
  for (const { 0: name, index } of text.matchAll(new RegExp(`${roles.next}|\\S+`, 'g'))) {
    const sentence = parseFaultSentence(tokenize(text.slice(0, index) + plainName + text.slice(index + name.length)));
    if (sentence?.targets.join() === plainName) return { ...sentence, targets: [name] };
  }
  // It has several targets, or none.
  const sentence = parseFaultSentence(tokenize(text.replaceAll('’', "'")));
  if (!sentence || sentence.targets.length === 1) return sentence;
  const asWritten = (name: string) => text.split(/[\s,]+/).find((word) => word.toLowerCase() === name) ?? name;
  return { ...sentence, targets: sentence.targets.map(asWritten) };
}

function parseTrigger(text: string): Pick<ServedFault, 'afterMs' | 'event'> {
  const [, after, who, action = ''] = /^(?:when|(.+?) after) (\S+) (.+)$/.exec(text) ?? [];
  if (who === undefined) return { afterMs: parseTime(text) };
  // Unlike a path in a text, that of a real znode may contain punctuation.
  const tokens = action.split(' ').flatMap((word) => (word.startsWith('/') ? [pathToken(word)] : tokenize(word)));
  const event = matchAny(triggerForms, tokens);
  if (!event)
    throw new RangeError(`serve can't wait for "${who} ${action}"; try ${who} holds /lock, or ${who} writes /report`);
  for (const path of [event.path, event.lock]) checkPattern(path ?? '');
  return { afterMs: after === undefined ? 0 : parseTime(after), event: { who, ...event } };
}

const pathToken = (text: string): Token => ({ kind: 'path', text, value: 0, from: 0, to: text.length });

/** The language's ways to say that a client holds a lock, or writes to a path. */
const triggerForms: readonly Form<Omit<ClientTrigger, 'who'> | undefined>[] = [
  ...eventForms.map((eventForm) => ({
    ...eventForm,
    build(values: readonly Value[]) {
      const { does, path = theLock } = eventForm.build(values);
      return does === 'hold' ? { lock: path } : undefined;
    },
  })),
  ...writeForms.map((writeForm) => ({
    ...writeForm,
    build(values: readonly Value[]) {
      const { target, path: lock } = writeForm.build(values);
      return { path: target!, ...(lock !== undefined && { lock }) };
    },
  })),
];

function parseTime(text: string): number {
  const [time, ...rest] = tokenize(text);
  if (time?.kind === 'time' && rest.length === 0) return time.value;
  throw new RangeError(`"${text}" is not a time; try 2 s, 500 ms, when ana holds /lock, 1 s after ana holds /lock`);
}
