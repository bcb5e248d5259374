/** Parses the timestamps in a log, in the formats that common loggers and log collectors write. */
import type { ClockCorrection, ReadOptions } from './client-log.ts';

export interface Timestamp {
  atMs: number;
  /** Whether the timestamp includes a date and a zone. */
  knownBy: Exclude<ClockCorrection['knownBy'], 'record'>;
  /** Where it begins in the line. */
  from: number;
  /** Where the rest of the line begins. */
  end: number;
}

const monthNames = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const month = `(?<month>${monthNames.join('|')})[a-z]*`;
const clock = String.raw`(?<h>\d\d?):(?<min>\d\d):(?<s>\d\d)(?:[.,:](?<part>\d{1,9}))?(?:\s(?<half>[AP]M)(?![A-Za-z]))?`;
const form = (...parts: string[]) => new RegExp(parts.join(''));

const forms: readonly RegExp[] = [
  // 2026-12-17 21:40:05,123 · 2026/12/17 21:40:05 · 2026.12.17 21:40:05.123456 · 20261217 21:40:05
  form(String.raw`(?<year>\d{4})(?<mark>[-/.]?)(?<month>\d\d)\k<mark>(?<day>\d\d)[T _:]+`, clock),
  // 20261217T214005.123
  /(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)T(?<h>\d\d)(?<min>\d\d)(?<s>\d\d)(?:[.,](?<part>\d{1,9}))?/,
  // 17.12.2026 21:40:05 · 12/17/2026, 9:40:05 PM · 26/12/17 21:40:05 · 17/12/26 21:40:05:123
  form(String.raw`\b(?<a>\d\d?)(?<mark>[-/.])(?<b>\d\d?)\k<mark>(?<c>\d{4}|\d\d),?[T :]+`, clock),
  // 17/Dec/2026:21:40:05 · 17 Dec 2026 21:40:05,123
  form(String.raw`\b(?<day>\d\d?)[-/ ]`, month, String.raw`[-/ ](?<year>\d{4})[: ]`, clock),
  // Dec 17, 2026 9:40:05 PM · Dec 17, 2026 @ 21:40:05.123, as Kibana has it
  form(String.raw`\b`, month, String.raw` (?<day>\d\d?), (?<year>\d{4}),?(?: @)? `, clock),
  // Thu Dec 17 21:40:05 2026 · Thu Dec 17 21:40:05 CET 2026
  form(String.raw`\b`, month, String.raw` +(?<day>\d\d?) `, clock, String.raw`(?: (?<zone>[A-Z]+))? (?<year>\d{4})\b`),
  // Dec 17 21:40:05
  form(String.raw`\b`, month, String.raw` +(?<day>\d\d?) `, clock),
  // I1217 21:40:05.123456
  form(String.raw`^[IWEF](?<month>\d\d)(?<day>\d\d) `, clock),
  // 1797543605.123 · 1797543605123
  /^\W{0,2}(?<epoch>\d{10}[.,]\d{1,9}|\d{13})(?!\d)/,
  // 21:40:05.123
  form(String.raw`^\W{0,2}`, clock),
];

/** The time field of a JSON or `key=value` line. The message may contain other times. */
const field =
  /(?:^|[{,\s])"?(?:@?timestamp|time|ts|t|@t|date|datetime|asctime|[Tt]ime[Ss]tamp|timeMillis|event_?[Tt]ime|epochSecond|__REALTIME_TIMESTAMP)"?\s*[:=]\s*"?(?=\d|[A-Z][a-z]{2})/;
const epochField = /^(?<epoch>\d{10}(?:\.\d{1,9})?|\d{13}|\d{16}|\d{19})(?![\d-])/;

/** Unambiguous zone names, with their offset from UTC in minutes. CST, IST and BST are ambiguous. */
const zones = new Map(
  [
    ...['Z 0', 'UTC 0', 'GMT 0', 'WET 0', 'WEST 60', 'CET 60', 'CEST 120', 'EET 120', 'EEST 180', 'MSK 180', 'JST 540'],
    ...['KST 540', 'EST -300', 'EDT -240', 'CDT -300', 'MST -420', 'MDT -360', 'PST -480', 'PDT -420'],
  ].map((zone): [string, number] => [zone.split(' ')[0]!, Number(zone.split(' ')[1])]),
);
const zoneAfter = /^(?:\s?(?:([+-])(\d\d):?(\d\d)|([A-Z]{1,4}))|([+-])(\d\d))(?![\w:])/;

/** A whole log may be indented, as in a ticket, or numbered, as by `cat -n`. */
const indentedTime = /^\s+(?:\d+\s+)?\[?\d{4}[-/]\d\d[-/]\d\d[T ]/;

type Groups = Record<string, string | undefined>;
type Near = Pick<ReadOptions, 'aheadMs' | 'nearMs'>;

/** @returns a function that parses the timestamp of each line in turn. Continuation lines have none. */
export function timestampReader(near: Near): (line: string) => Timestamp | undefined {
  /** The column of the first timestamp. One far to the right of it is part of the message. */
  let column: number | undefined;
  let usual = forms[0]!;
  let minute: Minute | undefined;
  let lastMs = near.nearMs ?? 0;
  /** The last timestamp that included a year. */
  let datedMs: number | undefined;
  /** Once an unindented line has had a timestamp, indented lines are continuations. */
  let isFlush = false;

  function find(line: string): { groups: Groups; from: number; end: number } | undefined {
    const isJson = line.startsWith('{');
    const value = isJson || column === undefined || column > 1 ? field.exec(line) : null;
    const from = value ? value.index + value[0].length : 0;
    const text = line.slice(from, from + (column ?? 100) + 60);
    for (const pattern of value ? [epochField, usual, ...forms] : [usual, ...forms]) {
      const found = pattern.exec(text);
      if (!found?.groups) continue;
      const at = from + found.index;
      if (!isJson && at > (column === undefined || column > 1 ? (column ?? 100) + 60 : 1)) return undefined;
      if (pattern !== epochField) usual = pattern;
      column ??= at;
      return { groups: found.groups, from: at, end: at + found[0].length };
    }
    return undefined;
  }

  return (line) => {
    const same = minute && atSameMinute(line, minute);
    if (same) return same;
    const isIndented = !isFlush && indentedTime.test(line);
    if (!isIndented && /^(?:\s|Caused by|[})\]]|$)/.test(line)) return undefined;
    const found = find(line);
    if (!found) return undefined;
    const { groups, from, end } = found;
    const stamp = stampOf(groups, line.slice(end, end + 8), { ...near, nearMs: datedMs ?? near.nearMs }, lastMs);
    if (!stamp) return undefined;
    lastMs = stamp.atMs;
    isFlush ||= !isIndented;
    if (groups['year'] !== undefined) datedMs = stamp.atMs;
    minute =
      groups['epoch'] || groups['half'] || groups['zone'] ? undefined : minuteOf(line.slice(from, end), from, stamp);
    return { atMs: stamp.atMs, knownBy: stamp.knownBy, from, end: end + stamp.zone.length };
  };
}

interface ParsedTime extends Pick<Timestamp, 'atMs' | 'knownBy'> {
  /** The zone as it follows the time. */
  zone: string;
}

function stampOf(groups: Groups, after: string, { aheadMs, nearMs }: Near, lastMs: number): ParsedTime | undefined {
  if (groups['epoch']) return { atMs: epochMs(groups['epoch']), knownBy: 'zone', zone: '' };
  const hours = (Number(groups['h']) % (groups['half'] ? 12 : 24)) + (groups['half'] === 'PM' ? 12 : 0);
  const timeMs = 1000 * (3600 * hours + 60 * Number(groups['min']) + Number(groups['s'])) + partMs(groups['part']);
  const dateMs = dateOf(groups, nearMs);
  if (dateMs === undefined) {
    if (groups['a'] !== undefined) return undefined;
    // Without a date, a large step back means that midnight has passed.
    const day = Math.floor(lastMs / dayMs) + (timeMs < (lastMs % dayMs) - 43_200_000 ? 1 : 0);
    return { atMs: dayMs * day + timeMs, knownBy: 'none', zone: '' };
  }
  const localMs = dateMs + timeMs;
  const [zone = '', sign, h, min, name = groups['zone'], onlySign = sign, onlyHours = h] = zoneAfter.exec(after) ?? [];
  const minutes = onlySign
    ? Number(`${onlySign}1`) * (60 * Number(onlyHours) + Number(min ?? 0))
    : zones.get(name ?? '');
  if (minutes !== undefined)
    return { atMs: localMs - 60_000 * minutes, knownBy: 'zone', zone: groups['zone'] ? '' : zone };
  const isDated = groups['year'] !== undefined || groups['a'] !== undefined || nearMs !== undefined;
  return { atMs: localMs - (aheadMs?.(localMs) ?? 0), knownBy: isDated ? 'local' : 'none', zone: '' };
}

function dateOf(groups: Groups, nearMs: number | undefined): number | undefined {
  const { year, month: name, day, a, b, c, mark, half } = groups;
  if (a !== undefined) {
    const likely = c!.length === 2 ? (['ymd', 'dmy', 'mdy'] as const) : (['dmy', 'mdy'] as const);
    const american = mark === '/' && half !== undefined;
    return ambiguousDate([a, b, c].map(Number), american ? ['mdy', 'dmy'] : likely, nearMs);
  }
  if (name === undefined) return undefined;
  const number = /\d/.test(name) ? Number(name) : monthNames.indexOf(name) + 1;
  return year === undefined ? dateWithoutYear(number, Number(day), nearMs) : utcMs(Number(year), number, Number(day));
}

/** Seconds, or milliseconds, microseconds or nanoseconds, since 1970. */
function epochMs(digits: string): number {
  const number = Number(digits.replace(',', '.'));
  return digits.length < 13 || /[.,]/.test(digits)
    ? 1000 * number
    : Math.floor(number / [1, 1000, 1_000_000][(digits.length - 13) / 3]!);
}

const partMs = (digits = '') => Number(digits.slice(0, 3).padEnd(3, '0'));

/** The timestamp up to its minute. Most lines share it with the previous line, which saves parsing it again. */
interface Minute extends ParsedTime {
  text: string;
  column: number;
}

function minuteOf(time: string, column: number, { atMs, knownBy, zone }: ParsedTime): Minute | undefined {
  const [, text, seconds, part] = /^(.*:\d\d:)(\d\d)(?:[.,](\d+))?$/s.exec(time) ?? [];
  if (text === undefined) return undefined;
  return { text, column, atMs: atMs - 1000 * Number(seconds) - partMs(part), knownBy, zone };
}

/** This runs for nearly every line of a large log. V8 compares a slice faster than it runs `startsWith`. */
function atSameMinute(line: string, { text, column, atMs, knownBy, zone }: Minute): Timestamp | undefined {
  const from = column + text.length;
  if (line.slice(column, from) !== text) return undefined;
  let ms = 10_000 * digitAt(line, from) + 1000 * digitAt(line, from + 1);
  if (Number.isNaN(ms)) return undefined;
  let end = from + 2;
  const mark = line.charCodeAt(end);
  if (mark === comma || mark === dot)
    for (let unit = 100, digit; (digit = digitAt(line, ++end)) >= 0; unit /= 10) if (unit >= 1) ms += unit * digit;
  return zone === '' || line.startsWith(zone, end)
    ? { atMs: atMs + ms, knownBy, from: column, end: end + zone.length }
    : undefined;
}

/** @returns NaN for any other character. */
function digitAt(line: string, at: number): number {
  const digit = line.charCodeAt(at) - 48;
  return digit >= 0 && digit <= 9 ? digit : NaN;
}

const [comma, dot] = [44, 46];

const dayMs = 86_400_000;

/** Months count from 1. */
// oxlint-disable-next-line no-restricted-globals -- calendar arithmetic, which reads no clock
const utcMs = (year: number, month: number, day: number): number => Date.UTC(year, month - 1, day);

/** Guesses the year: the latest one in which the date is not far past `nearMs`. */
function dateWithoutYear(month: number, day: number, nearMs: number | undefined): number {
  if (nearMs === undefined) return utcMs(2000, month, day);
  const year = 1970 + Math.floor(nearMs / dayMs / 365.2425);
  const found = [year + 1, year, year - 1].map((candidate) => utcMs(candidate, month, day));
  return found.find((atMs) => atMs < nearMs + 30 * dayMs) ?? found[1]!;
}

const orders = { ymd: [0, 1, 2], dmy: [2, 1, 0], mdy: [2, 0, 1] } as const;

/**
 * Parses a date whose order is ambiguous, such as `05/12/2026`.
 *
 * @param likely the possible orders. The first wins unless another gives a date closer to `nearMs`.
 */
function ambiguousDate(
  numbers: readonly number[],
  likely: readonly (keyof typeof orders)[],
  nearMs: number | undefined,
): number | undefined {
  const found = likely.flatMap((order) => {
    const [year, month, day] = orders[order].map((index) => numbers[index]!) as [number, number, number];
    const isValid = month >= 1 && month <= 12 && day >= 1 && day <= 31;
    return isValid ? [utcMs(year < 100 ? 2000 + year : year, month, day)] : [];
  });
  if (nearMs === undefined || found.length === 0) return found[0];
  const distance = (atMs: number) => Math.abs(atMs - nearMs);
  return found.reduce((best, candidate) => (distance(candidate) < distance(best) - dayMs ? candidate : best));
}
