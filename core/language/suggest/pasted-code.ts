import type { Diagnostic } from '../parse/script.ts';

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
