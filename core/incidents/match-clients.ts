/** Reads clients' logs, and works out which sessions in the servers' history belong to each. */
import { groupBy } from '../collections/group-by.ts';
import type { ClientLog, LogFile } from './client-log/client-log.ts';
import { zoneOfOffset } from './client-log/clock-offset.ts';
import { sessionFinder } from './session-finder.ts';
import { type Ephemeral, type TimeRange, isLoss } from './ephemeral.ts';
import { formatLongDuration } from '../text/duration.ts';
import { formatFirst } from '../text/sentence.ts';
import type { ClientEvidence } from './explain.ts';
import { type DiagnosedClient, diagnoseLogs } from './client-log/diagnose.ts';
import { readClientLogs } from './client-log/read-client-logs.ts';
import { fileName, type NamedFile } from './files.ts';
import { nearMs, unnamedClock } from './unnamed-clock.ts';
import { decodeLines, decoderFor, decodeText } from '../text/decode.ts';

/** Files with the same `name` belong to one client. */
export interface ClientFile extends Pick<NamedFile, 'pieces'> {
  name: string;
  /** The file’s name, with enough folders to tell it from others; not for pasted lines. */
  file?: string;
  /** Its session, if the user named it. */
  session?: string;
}

/** The extensions of text logs, with the suffixes that `logrotate` and others add. */
const ending = /(?<=.)\.(log|out|txt|jsonl?|err)([.-][\w.-]*)?$/i;

/** A date that `logrotate` and loggers put into the name of a file. */
const date = /(?<=.)[-_.]\d{4}[-_]?\d\d[-_]?\d\d([-_T.]\d+)*$/;

/** `worker-3` for `logs/worker-3.log.1` and `logs/worker-3-2026-12-17.log`. */
export function clientOf(file: string): string {
  return fileName(file).replace(ending, '').replace(date, '');
}

/**
 * Instances of one program use the same file name, so `host-1/app.log` and `host-2/app.log` belong to `host-1/app` and
 * `host-2/app`. A nested folder, such as `old`, belongs to the same client.
 *
 * @returns for each path, its client, and its end from the first folder that tells it from its namesakes.
 */
export function nameLogs(paths: readonly string[]): Pick<ClientFile, 'name' | 'file'>[] {
  const routes = paths.map((path) => {
    const folders = path.split(/[/\\]/).filter((part) => part !== '.');
    folders[folders.length - 1] = leaf;
    return folders.map((folder, at) => ({ folder, parent: [clientOf(path), ...folders.slice(0, at)].join('/') }));
  });
  const children = new Map<string, Set<string>>();
  for (const { parent, folder } of routes.flat())
    children.set(parent, (children.get(parent) ?? new Set<string>()).add(folder));
  return paths.map((path, at) => {
    const steps = routes[at]!.slice(0, -1).map(({ folder, parent }) => ({ folder, siblings: children.get(parent)! }));
    const differing = steps.filter(({ siblings }) => siblings.size > (siblings.has(leaf) ? 2 : 1));
    const fork = steps.findIndex(({ siblings }) => siblings.size > 1);
    const join = (own: typeof steps, last: string): string => [...own.map(({ folder }) => folder), last].join('/');
    return { name: join(differing, clientOf(path)), file: join(fork < 0 ? [] : steps.slice(fork), fileName(path)) };
  });
}

/** Stands for the files in a folder, beside its subfolders. */
const leaf = '/';

/** Whether this may be a program's log. @param isNamed the user named this file itself, and not just its folder. */
export function isClientLog({ name, head, pieces }: NamedFile, isNamed: boolean): boolean {
  if (head.length === 0 || !(isNamed || ending.test(name))) return false;
  if (!head.includes(0)) return true;
  const [first] = withoutZeros(pieces());
  // A binary file has other control characters too. Those of a log are tabs, line ends and colours.
  return (
    first !== undefined && !/[^\P{Cc}\t\n]/u.test(decodeText(first.subarray(0, head.length)).replaceAll('\x1b[', ''))
  );
}

/**
 * A crash leaves zero bytes in a log, and logrotate's `copytruncate` can leave gigabytes of them at its start. They stay
 * in a file that begins with the byte order mark of UTF-16, where they are parts of letters.
 */
function* withoutZeros(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  let isUtf16: boolean | undefined;
  for (const piece of pieces) {
    isUtf16 ??= decoderFor(piece).encoding !== 'utf-8';
    if (isUtf16 || !piece.includes(0)) yield piece;
    else if (piece.some((byte) => byte !== 0)) yield piece.filter((byte) => byte !== 0);
  }
}

const hourMs = 3_600_000;

/** This machine's offset from UTC, which is assumed for a log that names no zone. */
// oxlint-disable-next-line no-restricted-globals -- reads the time zone, not the clock
const aheadMs = (localMs: number): number => localMs - Date.parse(new Date(localMs).toISOString().slice(0, -1));

/** When the ensemble opened and expired each session, and the times around the losses. */
function timesOf(ephemerals: readonly Ephemeral[]) {
  const opened = ephemerals.filter(({ openedMs }) => openedMs !== undefined);
  const expired = ephemerals.filter(({ end }) => end === 'expired');
  const around = ephemerals.filter(isLoss).map(({ toMs }) => ({ fromMs: toMs! - hourMs, toMs: toMs! + hourMs }));
  return {
    openedMs: new Map(opened.map(({ session, openedMs }) => [session, openedMs!])),
    expiredMs: new Map(expired.map(({ session, toMs }) => [session, toMs!])),
    around: mergeIntervals(around),
  };
}

/** Merges overlapping intervals, because every line of a log is compared with them. */
function mergeIntervals(intervals: TimeRange[]) {
  const all: TimeRange[] = [];
  for (const interval of intervals.sort((a, b) => a.fromMs - b.fromMs)) {
    const last = all.at(-1);
    if (last && interval.fromMs <= last.toMs) last.toMs = Math.max(last.toMs, interval.toMs);
    else all.push({ ...interval });
  }
  return all;
}

function logOf({ name, file, pieces }: ClientFile): LogFile {
  return { name, file, lines: () => decodeLines(withoutZeros(pieces())) };
}

/** Diagnoses each log on its own, for when there is no history. */
export function diagnoseClients(files: readonly ClientFile[]): DiagnosedClient[] {
  return diagnoseLogs(files.map(logOf), { aheadMs });
}

/** A log that names no session, and the candidates. */
export interface Unmatched {
  name: string;
  sessions: string[];
}

export interface Matched {
  evidence: ClientEvidence[];
  /** Clients' addresses by session, from the servers' own logs. */
  addresses: Map<string, string>;
  /** Why a log was left out or may be misleading, a sentence each. */
  notes: string[];
  /** How times were converted, a sentence each. */
  clocks: string[];
  /** Logs whose session the user has to choose. */
  unmatched: Unmatched[];
}

export interface Hints {
  /** Names from the znodes' data, by session. */
  fromData: ReadonlyMap<string, string>;
  /** How to name a log's session, on the command line or the page. It offers no example: a wrong one would blame the wrong client. */
  sessionHint: string;
}

/**
 * A log belongs to a session if it opened that session or created one of its znodes, or if the znode's data has the
 * client's name. A mere mention doesn't count.
 */
export function readClients(
  files: readonly ClientFile[],
  ephemerals: readonly Ephemeral[],
  { fromData, sessionHint }: Hints,
): Matched {
  if (files.length === 0) return { evidence: [], addresses: new Map(), notes: [], clocks: [], unmatched: [] };
  const { openedMs, expiredMs, around } = timesOf(ephemerals);
  const sessionsOf = sessionFinder(files, ephemerals, fromData);
  const correctionOf = (log: ClientLog) => unnamedClock(log, sessionsOf(log).sessions, { openedMs, expiredMs });
  const logs = readClientLogs(files.map(logOf), { openedMs, expiredMs, around, aheadMs, correctionOf });
  const served = logs.flatMap((log) => log.served).filter(({ address }) => address !== undefined);
  const addresses = new Map(served.map(({ session, address }) => [session, address!]));
  const fileNames = new Set(files.map(({ name }) => name));
  const notes = ignoredChoices(files, logs);
  const clocks: string[] = [];
  const unmatched: Unmatched[] = [];
  const taken = new Set(logs.flatMap((log) => (log.served.length > 0 ? [] : sessionsOf(log).sessions)));
  const claims = logs.flatMap((log) => {
    if (log.served.length > 0) return [];
    const { sessions, objections } = sessionsOf(log);
    notes.push(...objections);
    if (sessions.length === 0) {
      const offered = candidatesFor(log, ephemerals, taken);
      const hasOwnFile = fileNames.has(log.name);
      const hint = hasOwnFile ? sessionHint : 'to choose one, first copy its lines into a file of their own';
      notes.push(offered ? `${offered.message}: ${hint}` : whyUnknown(log));
      if (offered && hasOwnFile) unmatched.push({ name: log.name, sessions: offered.sessions });
    } else {
      notes.push(...doubtsAbout(log));
      clocks.push(...conversionOf(log));
    }
    return sessions.map((session) => ({ session, log }));
  });
  const evidence = [...settleClaims(claims, notes)].map(([log, sessions]) => ({
    log,
    sessions,
    assumed: sessionsOf(log).assumed,
  }));
  return { evidence, addresses, notes: [...new Set(notes)], clocks, unmatched };
}

/** A file that combines several clients is split into logs with other names, so a session chosen for it fits none of them. */
function ignoredChoices(files: readonly ClientFile[], logs: readonly ClientLog[]): string[] {
  return files
    .filter(({ name, session }) => session !== undefined && !logs.some((log) => log.name === name))
    .map(
      ({ name, file = name, session }) =>
        `Your choice of session ${session} for ${file} was ignored, because that isn’t the log of one client. Copy that client’s lines into a file of their own`,
    );
}

/** Gives each session to one log, or to none. @param notes gets a sentence for each claim that is dropped. */
function settleClaims(
  claims: readonly { session: string; log: ClientLog }[],
  notes: string[],
): Map<ClientLog, Set<string>> {
  const sessionsOf = new Map<ClientLog, Set<string>>();
  for (const [session, own] of groupBy(claims, (claim) => claim.session)) {
    const logs = own.map((claim) => claim.log);
    const log = logs.reduce((a, b) => (b.entries.length > a.entries.length ? b : a));
    const others = logs.filter((other) => other !== log);
    if (!others.every((other) => isCopyOf(other, log))) {
      const names = logs.map(({ name }) => name);
      const [who, all] = names.length > 2 ? [formatFirst(names, 2), 'all'] : [names.join(' and '), 'both'];
      notes.push(`The logs of ${who} ${all} claim session ${session}, so ${all} are ignored`);
      continue;
    }
    sessionsOf.set(log, (sessionsOf.get(log) ?? new Set<string>()).add(session));
    for (const { name } of others) notes.push(`The log of ${name} is a copy of that of ${log.name}, and was left out`);
  }
  return sessionsOf;
}

/** A copy may have been taken earlier, and be shorter. */
function isCopyOf({ entries }: ClientLog, original: ClientLog): boolean {
  return (
    entries.length > 0 &&
    entries.every(({ atMs, text }, at) => atMs === original.entries[at]?.atMs && text === original.entries[at].text)
  );
}

/** @returns why its times may be wrong. */
function doubtsAbout({ clock: { knownBy, strayMs }, covers, title }: ClientLog): string[] {
  if (strayMs !== undefined)
    return [
      `The times in ${title} are ${formatLongDuration(Math.abs(strayMs))} ${strayMs > 0 ? 'later' : 'earlier'} than ZooKeeper’s record of the ` +
        'same session. No time zone explains that, so what its client did after the loss is not known',
    ];
  if (knownBy !== 'local') return [];
  const zoneMs = aheadMs(covers[0]?.fromMs ?? 0);
  const zone = zoneMs === 0 ? 'UTC' : `this machine’s, UTC${zoneText(zoneMs)}`;
  return [`${title} does not name its time zone, and was read ${zoneMs === 0 ? 'as' : 'in'} ${zone}`];
}

/** @returns how its times have been converted, if they have. */
function conversionOf({ clock: { offMs }, title }: ClientLog): string[] {
  const zoneMs = zoneOfOffset(offMs, Infinity);
  // The day of a log without dates was a guess.
  if (zoneMs === undefined) return [];
  const errorMs = offMs - zoneMs;
  const is = [
    ...(zoneMs === 0 ? [] : [`in UTC${zoneText(zoneMs)}`]),
    ...(Math.abs(errorMs) < 1000 ? [] : [`${formatLongDuration(Math.abs(errorMs))} ${errorMs > 0 ? 'fast' : 'slow'}`]),
  ];
  return is.length === 0 ? [] : [`${title} is ${is.join(' and ')}; its times have been converted`];
}

/** @returns `−5` and `+5:45`. */
function zoneText(zoneMs: number): string {
  const minutes = Math.abs(zoneMs) / 60_000;
  const rest = minutes % 60 === 0 ? '' : `:${minutes % 60}`;
  return `${zoneMs > 0 ? '+' : '−'}${Math.floor(minutes / 60)}${rest}`;
}

/** How many candidates are suggested for a log that names no session. */
const maxOffered = 5;

function whyUnknown({ covers, title }: ClientLog): string {
  if (covers.length === 0) return `${title} has no line with a date and a time, and was left out`;
  return `${title} names none of the sessions involved, and was left out`;
}

/** @param taken the sessions of other logs. @returns the candidates for a log that names no session. */
function candidatesFor(
  { sessions, covers, title }: ClientLog,
  ephemerals: readonly Ephemeral[],
  taken: ReadonlySet<string>,
): { message: string; sessions: string[] } | undefined {
  if (covers.length === 0 || sessions.length === 0 || sessions.some(({ id }) => id !== undefined)) return undefined;
  const byTime = ephemerals.filter(({ openedMs = NaN }) =>
    sessions.some(({ fromMs }) => Math.abs(fromMs - openedMs) < nearMs),
  );
  const fitting = (byTime.length > 0 ? byTime : ephemerals).map(({ session }) => session);
  const all = [...new Set(fitting)].filter((session) => !taken.has(session));
  const offered = all.slice(0, maxOffered);
  if (offered.length === 0) return undefined;
  const fits = byTime.length > 0 ? 'Judging by its times, it may be' : 'It could be';
  const more = all.length > maxOffered ? ' and others' : '';
  const message = `${title} does not name its session, and was left out. ${fits} ${offered.join(' or ')}${more}`;
  return { message, sessions: offered };
}
