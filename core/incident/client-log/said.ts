import type { ConnectionFailure } from './client-log.ts';
import { reasons, type MessagePattern, sayings } from './sayings-table.ts';

/** What a library said, and when. */
export interface LogMessage {
  atMs: number;
  is: MessagePattern['is'];
  isHearsay: boolean;
  isAttempt: boolean;
  /** The line without its time, to be quoted. */
  text: string;
  why: ConnectionFailure['why'];
  session: string | undefined;
  timeoutMs: number | undefined;
  silentMs: number | undefined;
  lateMs: number | undefined;
  pausedMs: number | undefined;
  servers: number | undefined;
  address: string | undefined;
  path: string | undefined;
  /** How many more of the same came in a row and were left out. */
  more: number;
}

const nameless = (words: RegExp) => words.source.replace(/\(\?<\w+>/g, '(?:');
const anySaying = new RegExp(sayings.map(({ words }) => nameless(words)).join('|'));
/** Every saying has one of these in it, and most lines have none: they are found much faster. */
const hints =
  /ession|onnect|heard from|retcode|ZOO_E|CONNECT|SESSION|[Ss]tate\b|State[A-Z]|ocket|with id|xid|deadline|uthentic|terminated|[Tt]ime-?out|[Pp]ause|slept|clock leap|were stopped|GC |was delayed|fsync-ing|SUSPENDED|EXPIRED|LOST|running|Too many|zk: /;
/** @returns whether `saidIn` finds something in this text. */
export const maySay = (text: string) => hints.test(text) && anySaying.test(text);
const mostQuoted = 300;

/** A copy: a part of a string would keep the whole piece of the file in memory. */
export const quoted = (text: string) => ` ${text.trim().slice(0, mostQuoted)}`.slice(1);

/** @param text a line without its time. */
export function saidIn(text: string, atMs: number): LogMessage | undefined {
  for (const { is, words, why, isOnTime, usualMs = 0, isAttempt = false, isHearsay = false } of sayings) {
    const groups = words.exec(text);
    if (!groups) continue;
    const facts: Record<string, string | undefined> = groups.groups ?? {};
    const number = (name: string) => (facts[name] === undefined ? undefined : Number(facts[name].replace(',', '.')));
    const [minutes = 0, seconds = 0, ms = 0] = ['pausedMin', 'pausedS', 'pausedMs'].map(number);
    const pausedMs = 60_000 * minutes + 1000 * seconds + ms - (number('usualMs') ?? usualMs);
    return {
      atMs,
      is,
      isHearsay,
      isAttempt,
      text: quoted(text),
      why: why ?? reasonIn(text),
      session: facts['session'] === undefined ? undefined : hexOf(facts['session']),
      timeoutMs: number('timeoutMs') ?? number('askedMs'),
      silentMs: number('silentMs'),
      lateMs: isOnTime ? 0 : number('lateMs'),
      pausedMs: is === 'pauses' ? pausedMs : undefined,
      servers: facts['servers']?.split(',').length,
      address: facts['address'] === undefined ? undefined : quoted(facts['address']),
      path: facts['path'] === undefined ? undefined : quoted(facts['path']),
      more: 0,
    };
  }
  return undefined;
}

export function reasonIn(text: string): ConnectionFailure['why'] {
  return reasons.find(([words]) => words.test(text))?.[1] ?? 'unsaid';
}

/** ZooKeeper's servers write ids in hex; Go, Python and ClickHouse in decimal, perhaps as signed numbers. */
function hexOf(session: string): string {
  return `0x${BigInt.asUintN(64, BigInt(session)).toString(16)}`;
}
