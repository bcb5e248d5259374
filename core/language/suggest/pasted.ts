import type { Diagnostic } from '../parse/diagnostic.ts';
import { emptyContext } from './rewrite/context.ts';
import { rewriteSetting } from './rewrite/settings.ts';

/** Recognizes text that was pasted from elsewhere, and translates it where it can. */
export function recognizePasted(lines: readonly string[]): Diagnostic | undefined {
  return [chat, breakerConfiguration, serverConfiguration, otherConfiguration, clientLog, program]
    .map((recognize) => recognize(lines))
    .find(Boolean);
}

function replaceText(line: number, message: string, suggestion: string): Diagnostic {
  return { line, code: 'pasted', message, suggestion, replacesText: true };
}

const speaker = /^([\p{L}][\p{L}\d_.-]*): +(?=\S+ \S)/u;

/** Each line starts with its author, and some author has more than one line. */
function chat(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const speakers = written.map((line) => speaker.exec(line)?.[1]);
  if (speakers.includes(undefined) || new Set(speakers).size === speakers.length) return undefined;
  const withoutSpeakers = lines.map((line) => line.replace(speaker, '')).join('\n');
  return replaceText(lines.indexOf(written[0]!) + 1, 'Leave out who wrote each line', withoutSpeakers);
}

const isCode =
  /;$|^[{}]+$|\{$|\w\(.*\)|^SET \S+ .*\bNX\b|^(import|from|def|with|try|return|public|private|final|var|let|const|async|await)\b.*[:;(={]|^\}/;

/** Calls that take a lock or join an election in well-known libraries. The lexer has removed double quotes. */
const callPatterns = {
  lock: /\b(?:InterProcess\w*(?:Mutex|Lock)|\w*\.?Lock|\.lock|getLock)\(\s*(?:\w+\s*,\s*)?(?:name\s*=\s*)?'?(\/?[\w/:.-]+)/,
  leader: /\b(?:LeaderLatch|LeaderSelector|Election)\(\s*(?:\w+\s*,\s*)?'?(\/[\w/.-]+)/,
  redlock: /\bredlock\.(?:acquire|lock|using)\(\s*\[?\s*'?([\w/:.-]+)'?\s*\]?\s*,\s*(\d+)/i,
  key: /\b(?:set|setIfAbsent|setnx)\(\s*'?([\w/:.-]+)'?\s*,/i,
};

const libraries = { curator: /InterProcess|Leader(?:Latch|Selector)|curator/i, kazoo: /kazoo/i };

/** If the program takes a lock, suggests two clients that run it, with its path, library and times. */
function program(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#') && !line.startsWith('//'));
  const codeLines = written.filter((line) => isCode.test(line) && !/^expect\b/i.test(line));
  const isCommand = codeLines.some((line) => /^SET \S+ .*\bNX\b/i.test(line));
  if (codeLines.length < (isCommand ? 1 : 2) || codeLines.length < written.length / 2) return undefined;
  const text = codeLines.join('\n');
  const line = lines.indexOf(codeLines[0]!) + 1;
  const redlock = callPatterns.redlock.exec(text);
  const [leader, key] = [callPatterns.leader, callPatterns.key].map((call) => call.exec(text)?.[1]);
  const path = redlock?.[1] ?? /^SET (\S+) .*\bNX\b/im.exec(text)?.[1] ?? callPatterns.lock.exec(text)?.[1];
  const termMs =
    (redlock ? Number(redlock[2]) : undefined) ??
    msIn(/(?:\bpx\s*=?\s*|PX,?\s*)(\d+)/i.exec(text), 1) ??
    msIn(/(?:\bex\s*=\s*|EX,?\s+)(\d+)/.exec(text), 1000) ??
    inUnit(/setIfAbsent\([^)]*?,\s*(\d+)\s*,\s*TimeUnit\.(\w+)/.exec(text));
  const isRedis = isCommand || /redis|redlock|jedis|redisson|setnx|setIfAbsent|\bnx\b/i.test(text);
  const leaseMs = termMs ?? (isRedis ? msIn(/\btimeout\s*=\s*([\d.]+)/.exec(text), 1000) : undefined);
  const action =
    leader !== undefined ? 'stand for leader' : takeClause(path ?? (isRedis ? key : undefined), leaseMs, isRedis);
  if (action === undefined)
    return { line, code: 'pasted', message: 'That’s a program. Describe who does what in sentences' };
  const [, what] = /(\w+)\.(?:write|save|update|append|store|publish)\w*\(/.exec(text) ?? [];
  const workMs = msIn(/Thread\.sleep\((\d+)/.exec(text), 1) ?? msIn(/\bsleep\(([\d.]+)/.exec(text), 1000);
  const acquireMs = isRedis
    ? undefined
    : (inUnit(/acquire\(\s*(\d+)\s*,\s*TimeUnit\.(\w+)/.exec(text)) ??
      msIn(/acquire\([^)]*timeout\s*=\s*([\d.]+)/.exec(text), 1000));
  const sessionMs = msIn(/KazooClient\([^)]*timeout\s*=\s*([\d.]+)/.exec(text), 1000);
  const isLock = leader === undefined;
  const [client] = Object.entries(libraries).find(([, calls]) => calls.test(text)) ?? [];
  const actions = [
    `ana and bo ${action}`,
    ...(isLock && acquireMs !== undefined ? [`give up after ${acquireMs / 1000} s`] : []),
    ...(isLock && workMs !== undefined ? [`work ${workMs / 1000} s`] : []),
    ...(what === undefined ? [] : [`write the ${what.toLowerCase()}${isLock ? '' : ' every 2 s'}`]),
  ];
  const claims = lines.filter((line) => /^expect\b/i.test(line));
  // The verdict depends on how long they work, so that must not be guessed.
  if (isLock && workMs === undefined && claims.length > 0) {
    const message = `That’s a program. Say in a sentence how long it works, as in “${actions[0]}, work 5 s”`;
    return { line, code: 'pasted', message };
  }
  const suggestion = [
    ...(client === undefined || isRedis ? [] : [`client ${client}`]),
    actions.join(', '),
    ...(sessionMs === undefined ? [] : [`session timeout ${sessionMs / 1000} s`]),
    ...claims,
  ];
  const notes = ['This is what two clients running it would do'];
  return { ...replaceText(line, 'That’s a program', suggestion.join('\n')), notes };
}

function takeClause(path: string | undefined, leaseMs: number | undefined, isRedis: boolean): string | undefined {
  if (path === undefined || (isRedis && leaseMs === undefined)) return undefined;
  const lock = path.startsWith('/') || /:.*:|^lock:/.test(path) ? path : `/${path.replaceAll(':', '-')}`;
  return `take ${lock}${leaseMs === undefined ? '' : ` with a TTL of ${leaseMs / 1000} s`}`;
}

function msIn(found: RegExpExecArray | null, unitMs: number): number | undefined {
  return found ? Number(found[1]) * unitMs : undefined;
}

const units: Readonly<Record<string, number>> = { MILLISECONDS: 1, SECONDS: 1000, MINUTES: 60_000 };

function inUnit(found: readonly string[] | null | undefined): number | undefined {
  return found ? Number(found[1]) * (units[found[2]!] ?? 1000) : undefined;
}

/** resilience4j's defaults, by key in lower case and without punctuation. */
const defaults = {
  failureratethreshold: '50',
  minimumnumberofcalls: '100',
  slidingwindowsize: '100',
  slidingwindowtype: 'COUNT_BASED',
  waitdurationinopenstate: '60000',
};
type Field = keyof typeof defaults;

const isField = (key: string): key is Field => Object.hasOwn(defaults, key);

/** Replaces a resilience4j configuration, in YAML or as properties, with the equivalent sentence. */
function breakerConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.map((line) => {
    const [, key = '', value = ''] = /^([\w.[\]-]+)\s*[:=]\s*(.*)$/.exec(line) ?? [];
    const name = key.slice(key.lastIndexOf('.') + 1);
    const field = name.replace(/[^a-z]/gi, '').toLowerCase();
    return { line, field, value: value.replace(/\s*#.*$/, '').replace(/^'|'$/g, '') };
  });
  const first = found.findIndex(({ field }) => isField(field));
  if (first === -1) return undefined;
  const set: Record<Field, string> = { ...defaults };
  for (const { field, value } of found) if (isField(field) && value !== '') set[field] = value;
  const isBreakerLine = ({ field, value, line }: (typeof found)[number]) =>
    isField(field) || (value === '' && /^[\w.[\]-]+:$/.test(line)) || /resilience4j|circuitbreaker/i.test(line);
  const others = found.map((match) => (isBreakerLine(match) ? '' : match.line));
  const suggestion = others.with(first, breakerSentence(set)).filter(Boolean).join('\n');
  return replaceText(first + 1, 'That’s a resilience4j configuration. Here it is as a sentence', suggestion);
}

function breakerSentence(set: Record<Field, string>): string {
  const [size, least] = [Number(set.slidingwindowsize), Number(set.minimumnumberofcalls)];
  const last = least < size ? `at least ${least} of the last ${size} calls` : `the last ${size} calls`;
  const calls = /time/i.test(set.slidingwindowtype) ? `at least ${least} calls in ${size} s` : last;
  return `the breaker opens at ${set.failureratethreshold} % of ${calls} for ${parseDuration(set.waitdurationinopenstate)}`;
}

/** `10s`, `PT10S`, `10000` and `10000ms`. */
function parseDuration(value: string): string {
  const [, amount = '60', unit = ''] = /^(?:PT)?(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(value) ?? [];
  if (/^m(in)?$/i.test(unit)) return `${amount} min`;
  return /^s/i.test(unit) ? `${amount} s` : `${Number(amount) / 1000} s`;
}

const serverKeys =
  /^(tickTime|initLimit|syncLimit|dataDir|dataLogDir|clientPort|(min|max)SessionTimeout|server\.\d+|autopurge\.\w+|4lw\.\S+|admin\.\S+)\s*=\s*(.*)$/i;

/** A zoo.cfg. The message says what it means for sessions. */
function serverConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.flatMap((line, at) => {
    const [, key, , value] = serverKeys.exec(line) ?? [];
    return key === undefined ? [] : [{ line: at + 1, key: key.toLowerCase(), value: value! }];
  });
  if (found.length < 2) return undefined;
  const number = (key: string) => Number(found.find((candidate) => candidate.key === key)?.value ?? NaN);
  const tickMs = number('ticktime') || 3000;
  const [leastMs, mostMs] = [number('minsessiontimeout') || 2 * tickMs, number('maxsessiontimeout') || 20 * tickMs];
  const servers = found.filter(({ key }) => key.startsWith('server.')).length;
  const message = `That’s the configuration of a ZooKeeper server: it allows sessions of ${leastMs / 1000} s to ${mostMs / 1000} s`;
  const others = lines.filter((line) => line !== '' && !serverKeys.test(line));
  // Without participants there is nothing to run.
  const isText = others.some((line) => !/^(#|expect)/i.test(line));
  if (!isText) return { line: found[0]!.line, code: 'unsupported', message };
  const count = [1, 3, 5].includes(servers) ? [`${servers} servers`] : [];
  return replaceText(found[0]!.line, message, [...count, ...others].join('\n'));
}

/** Nothing but `key: value` lines. The message lists the settings that the language has. */
function otherConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const isProperty = (line: string) =>
    /^-?\s*[a-z][\w.-]*\s*[:=](?!=)/i.test(line) && !/^(when|at|after|expect)\b/i.test(line);
  if (written.length < 3 || !written.every(isProperty)) return undefined;
  const settings = written.flatMap((line) => rewriteSetting(line, emptyContext)?.text ?? []);
  const hint = settings.length === 0 ? '' : `. Its settings are written “${settings.join('” and “')}”`;
  const message = `That’s a configuration. Describe who does what in sentences${hint}`;
  return { line: lines.indexOf(written[0]!) + 1, code: 'pasted', message };
}

/** A ZooKeeper client's log, from which its session timeout follows. */
function clientLog(lines: readonly string[]): Diagnostic | undefined {
  const [, silent] = /not heard from server in (\d+) ?ms/.exec(lines.join('\n')) ?? [];
  if (silent === undefined) return undefined;
  const timeoutS = Math.min(40, Math.max(4, Math.round((Number(silent) * 3) / 2000)));
  const [workS, cutS] = [(3 * timeoutS) / 2, 2 * timeoutS];
  return replaceText(
    1,
    `That’s a client’s log. It gives up on its server after two thirds of its session timeout, and ${silent} ms is two thirds of ${timeoutS} s`,
    `app-1 and app-2 take /lock, work ${workS} s, write the report
session timeout ${timeoutS} s
5 s: partition app-1 for ${cutS} s
expect a write without the lock`,
  );
}
