/** The edits that a suggestion is made of. Each holds for every sentence that it matches; a guess doesn't belong here. */
import { editGrammar } from '../parse/quotes.ts';
import { settingForms } from '../parse/settings.ts';

export interface Edit {
  find: RegExp;
  replacement: string;
  /** Tells the author how their words were read. */
  note?: string;
}

const edit = (find: string, replacement: string, note?: string): Edit => ({
  find: new RegExp(`(?<![\\w/-])(?:${find})(?![\\w-])`, 'gi'),
  replacement,
  ...(note !== undefined && { note }),
});

export function applyEdits(sentence: string, edits: readonly Edit[]): string {
  return editGrammar(sentence, (grammar) =>
    edits.reduce((text, { find, replacement }) => text.replace(find, replacement), grammar),
  );
}

const setting = settingForms.flatMap(({ pattern }) => /^[a-z ]+(?= \{\w+\}$)/.exec(pattern) ?? []).join('|');
const time = String.raw`(?:\d*[.,]?\d+ ?(?:ms|s|secs?|seconds?|min|minutes?)|\d+:\d\d(?::\d\d(?:\.\d+)?)?)`;
const beforeLock = '(?= /| (?:the |a )?lock)';
const who = String.raw`((?:the )?[\w-]+)`;
const inEvent = String.raw`(?<=^expect .*|\b(?:when|after) [\w-]+ )`;
const faultStart = String.raw`(?<=^|: |^(?:at |from .* )?${time},? )`;

/** Other words for the same thing. */
export const synonyms: readonly Edit[] = [
  edit('^(?:assert|ensure|verify|expect)(?: that)?', 'expect'),
  edit('&', 'and'),
  edit(String.raw`^(?:start(?:s|ed|ing)?|begins?)(?: at| on| time)?:?(?= .*\d:\d)`, 'starts at'),
  edit(`${inEvent}(?:acquire|obtain|grab|take)s${beforeLock}`, 'gets'),
  edit(`${inEvent}(?:(?:releases|lets go of) the lock|gives the lock back)`, 'lets go'),
  edit(`${inEvent}takes the lead`, 'becomes the leader'),
  edit(`${inEvent}loses the lead`, 'loses the lock', 'In an election, the lock is the lead'),
  edit(`(?:acquire|obtain|grab)(s?)${beforeLock}`, 'take$1'),
  edit(String.raw`(?<!\b(?:the|a|takes?) )lock(s?)(?= /)`, 'take$1'),
  edit(`(?:release|unlock)(s?)${beforeLock}`, 'let$1 go of'),
  edit('(?:save|store|update)(s?)(?= the | /)', 'write$1'),
  edit('elect(s?) (?:a|their|one) leader', 'stand$1 for leader'),
  edit('(?<=^expect .*)lock (holders?)', '$1'),
  edit('(?<=^expect .*)(holder|leader) (?:at a time|at once|at any time|at the same time)', '$1'),
  edit('(?:run|compete|campaign)(s?) for leader(?:ship)?', 'stand$1 for leader'),
  edit(String.raw`(?<=\b(?:calls?|pays?) .*, )time(s?) out after`, 'give$1 up after'),
  edit('(?:responds|answers) in', 'takes'),
  edit('trip(s?)', 'open$1'),
  edit(String.raw`(?<=after \d+ )errors`, 'failures'),
  edit('(?<=% of |\\d |throttled )requests', 'calls'),
  edit(String.raw`(?:at )?(\d+) ?(?:rps|qps)`, '$1 times a second'),
  edit('(use|send)(s?) an idempotency key', 'use$2 a key'),
  edit('(?:checks|uses) fencing tokens|(?:rejects|refuses) (?:old|stale) tokens', 'checks tokens'),
  edit('network latency', 'network delay'),
  edit('^using(?= (?:redis|etcd|kubernetes|k8s|postgres|postgresql|zookeeper)$)', 'on'),
  edit(String.raw`^(?:zookeeper\.)?session[._]?timeout[._]?ms ?[=:] ?(\d+)`, 'session timeout $1 ms'),
  edit(`(?<=^expect .*)by(?= ${time})`, 'before'),
  edit('(?<=^expect )never an?', 'no'),
  edit(String.raw`(?<=^expect )(?:exactly|only) (\d+|one)(?= (?:charge|call|write|holder|leader)s?$)`, '$1'),
  edit('(?<=^expect .*)eventually (\\w+)', '$1'),
  edit("(?<=^expect .*)(?:doesn't|does not) (get|hold|lose|write|lead|open|expire)", 'never $1s'),
  edit(`(?<=\\b(?:calls?|pays?) .*, )timeout(?: of)?(?= ${time})`, 'gives up after'),
  edit(String.raw`(?<=, )sleep(s?)(?= (?:for )?\d)`, 'work$1'),
  edit(String.raw`(?<=after \d+ )consecutive (?:errors|failures)`, 'failures in a row'),
  edit('(?<=% of )the time', 'calls'),
  edit(String.raw`expire (?:the session of ([\w-]+)|([\w-]+)'s session)`, 'expire $1$2'),
  edit('is elected', 'becomes the leader'),
  edit('is rejected', 'is refused'),
  edit('is registered', 'is listed'),
  edit('is not listed', 'is missing'),
  edit(String.raw`(?<=\b(?:expect|when|after|before) )${who}['’]s (?:session (expires)|write (is refused))`, '$1 $2$3'),
  edit(`${faultStart}freeze`, 'pause'),
  edit(`${faultStart}(?:isolate|network partition)`, 'partition'),
  edit(`${faultStart}sigterm`, 'terminate'),
  edit(`${faultStart}(?:sigkill|crash)(?! (?:the )?(?:server|redis|etcd|postgres|kubernetes|zookeeper))`, 'kill'),
  edit(`${faultStart}((?:the )?server|redis|etcd|postgres|kubernetes|zookeeper) (crash|restart)e?s`, '$2 $1'),
  edit(`${faultStart}${who} (?:crashes|dies|is killed|is down|goes down)`, 'kill $1'),
  edit(`${faultStart}${who} (?:freezes|pauses|is frozen|is paused)`, 'pause $1'),
  edit(`${faultStart}${who} is (?:partitioned|isolated|cut off(?: from zookeeper)?)`, 'partition $1'),
  edit(`${faultStart}cut (?:off ${who}|${who} off)`, 'partition $1$2'),
  edit(`${faultStart}${who}['’]s connection is cut`, 'cut $1'),
  edit(`${faultStart}${who}['’]s session expires`, 'expire $1'),
  edit(`${faultStart}${who} gets sigterm`, 'terminate $1'),
];

/** Words that only point to a form. They choose a hint, and never make a suggestion. */
export const relatedWords: readonly Edit[] = [
  edit('capacity|concurren\\w+|bulkhead|pool|threads|connections|handles?|can do', 'serves calls at a time'),
  edit('rate[- ]?limit\\w*|(?<!with )429s?|bucket|quotas?', 'allows calls'),
  edit('keys? (?:\\w+ )?(?:expire[sd]?|ttl)', 'keeps keys for'),
  edit('(?:pays? .*)?idempoten[\\w-]+', 'uses key'),
  edit('use(?= curator| kazoo)', 'client'),
  edit('(?<=^expect .*)within', 'before'),
  edit('retr(?:y|ies|ied)(?! budget)|attempts', 'tries'),
  edit('back-?off', 'backs off from 1 s'),
  edit('half-open|probes?', 'uses trial calls'),
  edit('backlog', 'queue'),
  edit('requests?', '$& calls'),
  edit('(?<!session |breaker .*)time(?:[sd]? )?out', '$& gives up'),
  edit('(?<=^expect .*)(?:latency|p\\d\\d)', 'waits longer'),
  edit('(?<!network )(?:slow\\w*|latency)', 'takes 1 s'),
  edit('split.brain', 'false leader'),
  edit('elect(?:s|ion)?', 'stands for leader'),
  edit('gc|freezes?|frozen?|stalls?|(?<!work )hangs(?= for)', 'pause'),
  edit('crashe[sd]|die[sd]|(?<!steps? )down|outage', 'kill'),
];

/** With a TTL or another service, `for 30 s` could as well be the lock's lifetime. */
export const holdingTime: Edit = edit(
  String.raw`(?<!\bworks? .*)(take(s?) (?:/\S+|the lock)) for (${time})(?!.*\bworks? )`,
  '$1, work$2 $3',
  'The time is read as how long the lock is held',
);

/** Larger numbers may be milliseconds. */
const seconds = String.raw`\d{1,2}(?:\.\d+)?`;
const inSeconds = 'A number without a unit is read as seconds';

/** Units, punctuation and the position of the time. */
export const rearrangements: readonly Edit[] = [
  edit(String.raw`^(?:set )?(?:the )?(${setting})(?: ?[=:] ?| is | of | to )(\S+)`, '$1 $2'),
  edit(String.raw`(?<=(?:tickTime|(?:min|max)SessionTimeout) )(\d{3,})$`, '$1 ms', 'zoo.cfg counts in milliseconds'),
  edit(
    String.raw`(?<=\b(?:for|works?|at|before|session timeout|ttl|show) )(${seconds})(?=$|, |: | for )`,
    '$1 s',
    inSeconds,
  ),
  edit(`^(${seconds})(?=: )`, '$1 s', inSeconds),
  edit(`^(?:(${time}):? note|note (?:at )?(${time})):? (.+)`, 'note at $1$2: $3'),
  edit(
    `^(?:at |t ?= ?|\\[)?(${time}(?: UTC)?)\\]?(?:[:,]| [-–—])? (?!(?:after|to|until|[-–]|UTC:?) |${time}:)(.+)`,
    '$1: $2',
  ),
  edit(`^(?!expect |starts? at )([^:,]+) at (${time})( (?:for|until) ${time})?$`, '$2: $1$3'),
  edit(String.raw`((?:pause|partition) [\w-]+) (${time})$`, '$1 for $2'),
  edit(String.raw`(/[^\s,]+|lock|${time})(?= (?:work|write|read|take|give|trie|try|repeat)s? )`, '$1,'),
];
