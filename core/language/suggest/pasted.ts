import type { Diagnostic } from '../parse/script.ts';
import { nowhere } from './rewrite/context.ts';
import { settingInOurWords } from './rewrite/settings.ts';

const speaker = /^([\p{L}][\p{L}\d_.-]*): +(?=\S+ \S)/u;

/** Somebody has pasted a chat: each line begins with who wrote it, and at least one of them wrote more than once. */
export function chat(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const speakers = written.map((line) => speaker.exec(line)?.[1]);
  if (speakers.includes(undefined) || new Set(speakers).size === speakers.length) return undefined;
  return {
    line: lines.indexOf(written[0]!) + 1,
    message: 'It makes no difference who wrote a line',
    suggestion: lines.map((line) => line.replace(speaker, '')).join('\n'),
    replacesText: true,
  };
}

const isCode =
  /;$|^[{}]+$|\{$|\w\(.*\)|^SET \S+ .*\bNX\b|^(import|from|def|with|try|return|public|private|final|var|let|const|async|await)\b.*[:;(={]|^\}/;

/** What takes a lock or leads in the libraries that we know. A path stands without its quotes. */
const calls = {
  lock: /\b(?:InterProcess\w*(?:Mutex|Lock)|\w*\.?Lock|\.lock|getLock)\(\s*(?:\w+\s*,\s*)?(?:name\s*=\s*)?'?(\/?[\w/:.-]+)/,
  leader: /\b(?:LeaderLatch|LeaderSelector|Election)\(\s*(?:\w+\s*,\s*)?'?(\/[\w/.-]+)/,
  redlock: /\bredlock\.(?:acquire|lock|using)\(\s*\[?\s*'?([\w/:.-]+)'?\s*\]?\s*,\s*(\d+)/i,
  key: /\b(?:set|setIfAbsent|setnx)\(\s*'?([\w/:.-]+)'?\s*,/i,
};

/**
 * Somebody has pasted a program that takes a lock.
 *
 * @returns it as a run of two who do that, with its path, its client and its times; only what it is where nothing takes a lock.
 */
export function code(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#') && !line.startsWith('//'));
  const own = written.filter((line) => isCode.test(line) && !/^expect\b/i.test(line));
  const isCommand = own.some((line) => /^SET \S+ .*\bNX\b/i.test(line));
  if (own.length < (isCommand ? 1 : 2) || own.length < written.length / 2) return undefined;
  const text = own.join('\n');
  const line = lines.indexOf(own[0]!) + 1;
  const redlock = calls.redlock.exec(text);
  const [leader, key] = [calls.leader, calls.key].map((call) => call.exec(text)?.[1]);
  const path = redlock?.[1] ?? /^SET (\S+) .*\bNX\b/im.exec(text)?.[1] ?? calls.lock.exec(text)?.[1];
  const termMs =
    (redlock ? Number(redlock[2]) : undefined) ??
    msIn(/(?:\bpx\s*=?\s*|PX,?\s*)(\d+)/i.exec(text), 1) ??
    msIn(/(?:\bex\s*=\s*|EX,?\s+)(\d+)/.exec(text), 1000) ??
    inUnit(/setIfAbsent\([^)]*?,\s*(\d+)\s*,\s*TimeUnit\.(\w+)/.exec(text));
  const isRedis = isCommand || /redis|redlock|jedis|redisson|setnx|setIfAbsent|\bnx\b/i.test(text);
  const leaseMs = termMs ?? (isRedis ? msIn(/\btimeout\s*=\s*([\d.]+)/.exec(text), 1000) : undefined);
  const does = leader !== undefined ? 'stand for leader' : takes(path ?? (isRedis ? key : undefined), leaseMs, isRedis);
  if (does === undefined) return { line, message: 'That’s a program, and a text says in sentences who does what' };
  const [, what] = /(\w+)\.(?:write|save|update|append|store|publish)\w*\(/.exec(text) ?? [];
  const workMs = msIn(/Thread\.sleep\((\d+)/.exec(text), 1) ?? msIn(/\bsleep\(([\d.]+)/.exec(text), 1000);
  const patienceMs = isRedis
    ? undefined
    : (inUnit(/acquire\(\s*(\d+)\s*,\s*TimeUnit\.(\w+)/.exec(text)) ??
      msIn(/acquire\([^)]*timeout\s*=\s*([\d.]+)/.exec(text), 1000));
  const sessionMs = msIn(/KazooClient\([^)]*timeout\s*=\s*([\d.]+)/.exec(text), 1000);
  const isLock = leader === undefined;
  const client = /InterProcess|Leader(?:Latch|Selector)|curator/i.test(text)
    ? 'curator'
    : /kazoo/i.test(text)
      ? 'kazoo'
      : undefined;
  const actions = [
    `ana and bo ${does}`,
    ...(isLock && patienceMs !== undefined ? [`give up after ${patienceMs / 1000} s`] : []),
    ...(isLock && workMs !== undefined ? [`work ${workMs / 1000} s`] : []),
    ...(what === undefined
      ? []
      : [isLock ? `write the ${what.toLowerCase()}` : `write the ${what.toLowerCase()} every 2 s`]),
  ];
  const claims = lines.filter((line) => /^expect\b/i.test(line));
  // Whether something is true depends on how long they work.
  if (isLock && workMs === undefined && claims.length > 0)
    return { line, message: `That’s a program. Say in a sentence how long it works, as in “${actions[0]}, work 5 s”` };
  const suggestion = [
    ...(client === undefined || isRedis ? [] : [`client ${client}`]),
    actions.join(', '),
    ...(sessionMs === undefined ? [] : [`session timeout ${sessionMs / 1000} s`]),
    ...claims,
  ];
  return {
    line,
    message: 'That’s a program',
    note: 'This is what two who run it do',
    suggestion: suggestion.join('\n'),
    replacesText: true,
  };
}

function takes(path: string | undefined, leaseMs: number | undefined, isRedis: boolean): string | undefined {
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

/** What resilience4j calls what we need of a breaker's configuration, without marks and capitals, and what it takes unless said. */
const defaults = {
  failureratethreshold: '50',
  minimumnumberofcalls: '100',
  slidingwindowsize: '100',
  slidingwindowtype: 'COUNT_BASED',
  waitdurationinopenstate: '60000',
};
type Field = keyof typeof defaults;

const isField = (key: string): key is Field => Object.hasOwn(defaults, key);

/**
 * Somebody has pasted a circuit breaker's configuration, as YAML or as properties.
 *
 * @returns the text with the sentence that says the same in its place.
 */
export function pastedConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.map((line) => {
    const [, key = '', value = ''] = /^([\w.[\]-]+)\s*[:=]\s*(.*)$/.exec(line) ?? [];
    const field = key
      .split('.')
      .at(-1)!
      .replace(/[^a-z]/gi, '')
      .toLowerCase();
    return { line, field, value: value.replace(/\s*#.*$/, '').replace(/^'|'$/g, '') };
  });
  const first = found.findIndex(({ field }) => isField(field));
  if (first === -1) return undefined;
  const set: Record<Field, string> = { ...defaults };
  for (const { field, value } of found) if (isField(field) && value !== '') set[field] = value;
  const isOfIt = ({ field, value, line }: (typeof found)[number]) =>
    isField(field) || (value === '' && /^[\w.[\]-]+:$/.test(line)) || /resilience4j|circuitbreaker/i.test(line);
  const others = found.map((match, at) => (at === first ? sentenceOf(set) : isOfIt(match) ? '' : match.line));
  return {
    line: first + 1,
    message: 'That’s a configuration of resilience4j, and this is what it says',
    suggestion: others.filter((line) => line !== '').join('\n'),
    replacesText: true,
  };
}

function sentenceOf(set: Record<Field, string>): string {
  const [size, least] = [Number(set.slidingwindowsize), Number(set.minimumnumberofcalls)];
  const isTime = /time/i.test(set.slidingwindowtype);
  const calls = isTime
    ? `at least ${least} calls in ${size} s`
    : least < size
      ? `at least ${least} of the last ${size} calls`
      : `the last ${size} calls`;
  return `the breaker opens at ${set.failureratethreshold} % of ${calls} for ${timeIn(set.waitdurationinopenstate)}`;
}

/** `10s`, `PT10S`, `10000` and `10000ms`. */
function timeIn(value: string): string {
  const [, amount = '60', unit = ''] = /^(?:PT)?(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(value) ?? [];
  if (/^m(in)?$/i.test(unit)) return `${amount} min`;
  return /^s/i.test(unit) ? `${amount} s` : `${Number(amount) / 1000} s`;
}

const serverKeys =
  /^(tickTime|initLimit|syncLimit|dataDir|dataLogDir|clientPort|(min|max)SessionTimeout|server\.\d+|autopurge\.\w+|4lw\.\S+|admin\.\S+)\s*=\s*(.*)$/i;

/** Somebody has pasted a ZooKeeper server's zoo.cfg. @returns what it is, and what it means for sessions. */
export function serverConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.flatMap((line, at) => {
    const [, key, , value] = serverKeys.exec(line) ?? [];
    return key === undefined ? [] : [{ line: at + 1, key: key.toLowerCase(), value: value! }];
  });
  if (found.length < 2) return undefined;
  const number = (key: string) => Number(found.find((candidate) => candidate.key === key)?.value ?? NaN);
  const tickMs = number('ticktime') || 3000;
  const [leastMs, mostMs] = [number('minsessiontimeout') || 2 * tickMs, number('maxsessiontimeout') || 20 * tickMs];
  const servers = found.filter(({ key }) => key.startsWith('server.')).length;
  const says = `That’s the configuration of a ZooKeeper server: whoever asks for a session gets ${leastMs / 1000} s at least and ${mostMs / 1000} s at most`;
  const others = lines.filter((line) => line !== '' && !serverKeys.test(line));
  // Without anybody who takes part there is nothing to run.
  const isText = others.some((line) => !/^(#|expect)/i.test(line));
  if (!isText) return { line: found[0]!.line, message: says, isAbsent: true };
  const count = [1, 3, 5].includes(servers) ? [`${servers} servers`] : [];
  return { line: found[0]!.line, message: says, suggestion: [...count, ...others].join('\n'), replacesText: true };
}

/** Somebody has pasted nothing but `key: value`. @returns what of it a text can say. */
export function otherConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const isProperty = (line: string) =>
    /^-?\s*[a-z][\w.-]*\s*[:=](?!=)/i.test(line) && !/^(when|at|after|expect)\b/i.test(line);
  if (written.length < 3 || !written.every(isProperty)) return undefined;
  const said = written.flatMap((line) => settingInOurWords(line, nowhere)?.text ?? []);
  const means = said.length === 0 ? '' : `. What it says here is “${said.join('” and “')}”`;
  return {
    line: lines.indexOf(written[0]!) + 1,
    message: `That’s a configuration, and a text says who does what${means}`,
  };
}
