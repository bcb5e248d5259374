import { withoutArticles } from '../parse/form.ts';
import { tokenize, type Token } from '../parse/tokens.ts';

const pauseWords =
  /^(gc|pauses?|paused|fr[eo]e?zes?|frozen|froze|stalls?|stalled|hangs?|hung|migrated|migration|suspended|sleep|slept|softlockup|heartbeats?)$/;
const partitionWords = /^(partition|partitioned|network|switch|connection|disconnected|unreachable|connectivity)$/;
const killWords = /^(kills?|killed|kill|crash(es|ed)?|died|dies|oom|oomkilled|evicted|sigkill)$/;
const sessionWords = /^(session|sessions|timeout|ttl|expires|expired|expiry)$/;

/**
 * Turns an account of an incident into a first draft. Keywords pick a template, which gets the story's names, lock and times.
 * Limitation: this doesn't understand the story, so the author has to check the result.
 */
export function outlineOf(text: readonly string[]): string {
  const lines = text.map((line) => withoutArticles(tokenize(line)));
  const servers = serversStory(text.join(' '), lines);
  if (servers) return servers.join('\n');
  if (hasWord(lines, /^breakers?$/)) return breakerStory(lines).join('\n');
  const template = hasWord(lines, /^locks?$/) ? undefined : templates.find(([words]) => hasWord(lines, words))?.[1];
  return (template ?? lockStory)(lines).join('\n');
}

const templates = [
  [/^(charge[sd]?|payments?|paid|psp)$/, paymentStory],
  [/^(registry|registered|registration|discovery)$/, registryStory],
  [/^(primary|primaries|leaders?|elect(ed|ion)?|failover|master|standby)$/, electionStory],
] as const;

/** For a story in which ZooKeeper itself was down. */
function serversStory(text: string, lines: readonly Token[][]): string[] | undefined {
  const ensemble = String.raw`(?:zookeeper|zk) (?:nodes?|servers?|cluster|ensemble|quorum)`;
  const isGone = new RegExp(
    `\\b(?:restart|upgrad|kill|reboot|los|took|shut|stopp)\\w* (?:down )?(?:[\\w']+ ){0,4}${ensemble}|${ensemble} (?:\\w+ ){0,3}(?:down|restart|crash|gone|unavailable|unreachable|dead|died)`,
    'i',
  );
  if (!isGone.test(text)) return undefined;
  const times = lines.flat().filter(({ kind, value }) => kind === 'time' && value >= 1000 && value <= 300_000);
  const longest = times.sort((a, b) => b.value - a.value)[0]?.text ?? '20 s';
  return [
    '3 servers',
    'ana and bo take /lock, work 10 s',
    `5 s: kill server-1, server-2 and server-3 for ${longest}`,
    'expect ana loses the lock',
  ];
}

function lockStory(lines: readonly Token[][]): string[] {
  const tokens = lines.flat();
  const path = tokens.find(({ kind, text }) => kind === 'path' && /^\/[a-z]/i.test(text))?.text ?? '/lock';
  const indexOfWord = (word: RegExp) => tokens.findIndex(({ text }) => word.test(text));
  const [freeze, partition, death] = [indexOfWord(pauseWords), indexOfWord(partitionWords), indexOfWord(killWords)];
  const fault = [freeze, death, partition].find((at) => at !== -1) ?? -1;
  const names = namesIn(tokens);
  // The fault's target held the lock.
  const who = tokens.slice(0, fault + 1).findLast(isName)?.text ?? names[0] ?? 'ana';
  const other = names.find((name) => name !== who) ?? (who === 'ana' ? 'bo' : 'another');
  const all = (more = '') => `${who} and ${other} take ${path}, work 5 s, write the report${more}`;
  const settings = sessionSetting(lines);
  const forMs = (word: RegExp) => timeNear(lines, word, 1000, 500_000) ?? '20 s';
  if (freeze !== -1) return [all(), ...settings, `2 s: pause ${who} for ${forMs(pauseWords)}`, 'expect a late write'];
  if (death !== -1) return [all(), ...settings, `2 s: kill ${who}`, `expect ${other} holds the lock`];
  if (partition === -1) return [all(), ...settings];
  const cutOff = `2 s: partition ${who} for ${forMs(partitionWords)}`;
  return [all(' 5 times'), ...settings, cutOff, 'expect a write without the lock'];
}

function electionStory(lines: readonly Token[][]): string[] {
  const [who = 'db-1', other = who === 'db-1' ? 'db-2' : 'another'] = namesIn(lines.flat());
  const forMs = (word: RegExp) => timeNear(lines, word, 1000, 500_000) ?? onlyTime(lines) ?? '20 s';
  const what = hasWord(lines, pauseWords)
    ? `pause ${who} for ${forMs(pauseWords)}`
    : hasWord(lines, killWords)
      ? `kill ${who}`
      : `partition ${who} for ${forMs(partitionWords)}`;
  const claim =
    hasWord(lines, killWords) && !hasWord(lines, pauseWords) ? `expect ${other} leads` : 'expect a false leader';
  return [
    `${who} and ${other} stand for leader, write the orders every 2 s`,
    ...sessionSetting(lines),
    `5 s: ${what}`,
    claim,
  ];
}

function sessionSetting(lines: readonly Token[][]): string[] {
  const timeout = timeNear(lines, sessionWords, 4000, 40_000);
  return timeout === undefined ? [] : [`session timeout ${timeout}`];
}

/** If a story has a single duration, that is the fault's. */
function onlyTime(lines: readonly Token[][]): string | undefined {
  const times = lines.flat().filter(({ kind, value }) => kind === 'time' && value >= 1000 && value <= 500_000);
  return times.length === 1 ? times[0]!.text : undefined;
}

function paymentStory(lines: readonly Token[][]): string[] {
  const takes = timeNear(lines, /^(took|takes|answers?|slow|latency)$/, 1, 60_000) ?? '3 s';
  const limit = timeNear(lines, /^(gives?|gave|timeout|timed|times)$/, 1, 60_000) ?? '2 s';
  const wordIn = (words: RegExp) => lines.flat().find(({ text }) => words.test(text))?.text;
  const payer = wordIn(/^(shop|client|checkout|app|website|customer)$/) ?? 'shop';
  const bank = wordIn(/^(provider|psp|bank|processor|stripe|adyen|paypal)$/) ?? 'bank';
  const tokens = lines.flat();
  // `twice` is read as two times.
  const isTwice = tokens.some(
    ({ text, value }, at) => text === 'double' || (value === 2 && tokens[at + 1]?.text === 'times'),
  );
  return [
    `${payer} pays the ${bank}, gives up after ${limit}, tries ${isTwice ? 2 : 3} times`,
    `the ${bank} takes ${takes}`,
    `expect ${isTwice ? 2 : 1} charge${isTwice ? 's' : ''}`,
  ];
}

function registryStory(lines: readonly Token[][]): string[] {
  const who = serviceIn(lines) ?? 'checkout';
  return [`${who} registers /services/${who}`, `6 s: kill ${who} for 3 s`, `expect ${who} is missing at the end`];
}

function breakerStory(lines: readonly Token[][]): string[] {
  const service = serviceIn(lines) ?? 'payments';
  const openFor = timeNear(lines, /^(open|opened|opens|stayed)$/, 1000, 300_000) ?? '30 s';
  return [
    `app calls ${service} 10 times a second, gives up after 1 s`,
    `${service} fails 10 of 1000 calls`,
    `the breaker opens after 5 failures for ${openFor}`,
    'show 180 s',
    'expect a refused call',
  ];
}

/** `the checkout service` */
function serviceIn(lines: readonly Token[][]): string | undefined {
  const tokens = lines.flat();
  return tokens.find(({ kind }, at) => kind === 'word' && tokens[at + 1]?.text === 'service')?.text;
}

const hasWord = (lines: readonly Token[][], word: RegExp) => lines.flat().some(({ text }) => word.test(text));

const namesIn = (tokens: readonly Token[]) => [...new Set(tokens.filter(isName).map(({ text }) => text))].sort();

/** `billing-b`, `cron-1`: typical host names. */
function isName({ kind, text }: Token): boolean {
  return kind === 'word' && /^[a-z]+(-[a-z]+)*-(\d+|[a-z])$/.test(text);
}

/** @returns the time in this range that is closest to such a word in its line. */
function timeNear(lines: readonly Token[][], word: RegExp, leastMs: number, mostMs: number): string | undefined {
  const times = lines.flatMap((tokens) => {
    const places = tokens.flatMap(({ text }, at) => (word.test(text) ? [at] : []));
    return tokens.flatMap(({ kind, text, value }, at) => {
      const distance = Math.min(...places.map((place) => Math.abs(place - at)));
      return kind === 'time' && value >= leastMs && value <= mostMs && distance <= 5 ? [{ text, distance }] : [];
    });
  });
  return times.sort((a, b) => a.distance - b.distance)[0]?.text;
}
