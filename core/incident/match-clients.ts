import type { ClientLog, LossDiagnosis, LogFile } from './client-log/client-log.ts';
import { zoneBy, zoneByEnd } from './client-log/clock-offset.ts';
import { baseName } from '../zk/paths.ts';
import type { Ephemeral } from './ephemeral.ts';
import { groupBy } from './group-by.ts';
import { formatLongDuration } from '../text/duration.ts';
import type { TimeRange } from './wording.ts';
import type { ClientEvidence } from './explain.ts';
import { diagnoseLoss } from './client-log/diagnose.ts';
import { readClientLogs } from './client-log/read-client-logs.ts';
import { linesIn, type NamedFile } from './files.ts';

/** A client's log, as it was given. Several with one name are one client's. */
export interface ClientFile extends Pick<NamedFile, 'pieces'> {
  /** What to call the client. */
  name: string;
  /** The file’s own name, without its folders; not for pasted lines. */
  file?: string;
  /** If somebody said so. */
  session?: string;
}

/** What a client’s own log says of how it lost its session or its connection. */
export interface DiagnosedClient {
  name: string;
  /** Absent if it lost none. */
  judgement?: LossDiagnosis;
}

/** What the names of text logs end in, with what `logrotate` and others add. */
const ending = /(?<=.)\.(log|out|txt|jsonl?|err)([.-][\w.-]*)?$/i;

/** A date that `logrotate` and loggers put into the name of a file. */
const date = /(?<=.)[-_.]\d{4}[-_]?\d\d[-_]?\d\d([-_T.]\d+)*$/;

/** `worker-3` for `logs/worker-3.log.1` and `logs/worker-3-2026-12-17.log`. */
export function clientOf(file: string): string {
  return fileName(file).replace(ending, '').replace(date, '');
}

/**
 * Programs of one kind call their logs the same: `host-1/app.log` and `host-2/app.log` are those of `host-1/app` and `host-2/app`. A folder
 * inside the other, such as `old`, has the same client's.
 *
 * @returns whose log each file is.
 */
export function clientNames(files: readonly string[]): string[] {
  const folderOf = (file: string) =>
    file
      .split(/[/\\]/)
      .slice(0, -1)
      .filter((part) => part !== '.');
  const namesakes = groupBy(files, clientOf);
  return files.map((file) => {
    const name = clientOf(file);
    const folders = namesakes.get(name)!.map(folderOf);
    const own = folderOf(file);
    const parts = folders.map((other) => other.findIndex((part, at) => at < own.length && part !== own[at]));
    const differing = own.filter((_, at) => parts.includes(at));
    return [...differing, name].join('/');
  });
}

/** @returns the name of a file without its folders. */
export function fileName(path: string): string {
  return path.replace(/^.*[/\\]/s, '');
}

/** Whether this may be the log of a program. @param isNamed somebody named this very file, and did not only find it in a folder. */
export function isClientLog({ name, head }: NamedFile, isNamed: boolean): boolean {
  return head.length > 0 && !head.includes(0) && (isNamed || ending.test(name));
}

const hourMs = 3_600_000;

/** How far this machine's time zone is ahead of UTC: where a log names none, it is taken for that. */
// eslint-disable-next-line no-restricted-syntax -- reads the time zone, not the clock
const aheadMs = (localMs: number): number => localMs - Date.parse(new Date(localMs).toISOString().slice(0, -1));

export function readClients(
  files: readonly ClientFile[],
  ephemerals: readonly Ephemeral[],
  hints: Omit<Hints, 'told' | 'files'>,
): Matched {
  if (files.length === 0) return { evidence: [], addresses: new Map(), notes: [], clocks: [], unmatched: [] };
  const opened = ephemerals.filter(({ openedMs }) => openedMs !== undefined);
  const openedMs = new Map(opened.map((ephemeral) => [ephemeral.session, ephemeral.openedMs!]));
  const expired = ephemerals.filter(({ end }) => end === 'expired');
  const expiredMs = new Map(expired.map(({ session, toMs }) => [session, toMs!]));
  const around = ephemerals
    .filter(({ end }) => end === 'expired' || end === 'removed')
    .map(({ toMs }) => ({ fromMs: toMs! - hourMs, toMs: toMs! + hourMs }));
  const logs = readClientLogs(files.map(logOf), { openedMs, expiredMs, around: joined(around), aheadMs });
  const told = new Map(files.flatMap(({ name, session }) => (session === undefined ? [] : [[name, session]])));
  const named = new Map(files.flatMap(({ name, file }) => (file === undefined ? [] : [[name, file]])));
  return matchLogsToSessions(logs, ephemerals, { ...hints, told, files: named });
}

/** Every line of a log is compared with them. */
function joined(stretches: { fromMs: number; toMs: number }[]) {
  const all: { fromMs: number; toMs: number }[] = [];
  for (const stretch of stretches.sort((a, b) => a.fromMs - b.fromMs)) {
    const last = all.at(-1);
    if (last && stretch.fromMs <= last.toMs) last.toMs = Math.max(last.toMs, stretch.toMs);
    else all.push({ ...stretch });
  }
  return all;
}

function logOf({ name, file, pieces }: ClientFile): LogFile {
  return { name, file, lines: () => linesIn(pieces()) };
}

/** @returns what each log says by itself; nothing of files without a loss and without a time, which are no logs. */
export function diagnoseClients(files: readonly ClientFile[]): DiagnosedClient[] {
  return readClientLogs(files.map(logOf), { aheadMs }).flatMap((log): DiagnosedClient[] => {
    const judgement = diagnoseLoss(log);
    if (judgement) return [{ name: log.name, judgement }];
    return log.covers.length > 0 ? [{ name: log.name }] : [];
  });
}

/** The log of a client that names no session, and those that it may have had. */
export interface Unmatched {
  name: string;
  sessions: string[];
}

export interface Matched {
  evidence: ClientEvidence[];
  /** Clients' addresses by session, from the servers' own logs. */
  addresses: Map<string, string>;
  /** Why the others are of no use here, a sentence each. */
  notes: string[];
  /** How the times of others were converted, a sentence each. */
  clocks: string[];
  /** Those for which somebody has to say it. */
  unmatched: Unmatched[];
}

export interface Hints {
  /** Sessions by the name of a log, where somebody has said so. */
  told: ReadonlyMap<string, string>;
  /** Files by the name of the log in them. */
  files: ReadonlyMap<string, string>;
  /** Names by session, as znodes hold them. */
  fromData: ReadonlyMap<string, string>;
  /** How to say which session a log belongs to. */
  sessionHint: (session: string) => string;
}

/**
 * Finds out which sessions are whose: a client's log names its own sessions or a znode that it created, or the znode holds the client's name.
 * What a log merely mentions does not count.
 */
export function matchLogsToSessions(
  logs: readonly ClientLog[],
  ephemerals: readonly Ephemeral[],
  { told, files, fromData, sessionHint }: Hints,
): Matched {
  const titleOf = ({ name }: ClientLog) => files.get(name) ?? `${name}’s log`;
  const served = logs.flatMap((log) => log.served);
  const addresses = new Map(
    served.flatMap(({ session, address }) => (address === undefined ? [] : [[session, address]])),
  );
  const known = new Set(ephemerals.map(({ session }) => session));
  const creators = new Map(ephemerals.map(({ path, session }) => [baseName(path), session]));
  const named = groupBy(fromData.keys(), (session) => fromData.get(session)!);
  const openedMs = new Map(ephemerals.map((ephemeral) => [ephemeral.session, ephemeral.openedMs]));
  const expiredMs = new Map(
    ephemerals.flatMap((ephemeral) => (ephemeral.end === 'expired' ? [[ephemeral.session, ephemeral.toMs!]] : [])),
  );
  const notes: string[] = [];
  const clocks: string[] = [];
  const unmatched: Unmatched[] = [];
  const claims = logs.flatMap((given) => {
    let log = given;
    if (log.served.length > 0) return [];
    const own = [
      told.get(log.name),
      ...log.sessions.map(({ id }) => id),
      ...log.created.map((path) => creators.get(baseName(path))),
    ].filter((id): id is string => id !== undefined && known.has(id));
    const sessions = new Set(own.length > 0 ? own : named.get(log.name));
    if (sessions.size === 0) {
      const offered = offeredTo(log, titleOf(log), ephemerals);
      notes.push(offered ? `${offered.says}: ${sessionHint(offered.sessions[0]!)}` : whyUnknown(log, titleOf(log)));
      if (offered) unmatched.push({ name: log.name, sessions: offered.sessions });
    } else {
      log = putRight(
        log,
        [...sessions].flatMap((session) => openedMs.get(session) ?? []),
        [...sessions].flatMap((session) => expiredMs.get(session) ?? []),
      );
      notes.push(...doubtsAbout(log, titleOf(log)));
      clocks.push(...conversionOf(log, titleOf(log)));
    }
    return [...sessions].map((session) => ({ session, log }));
  });
  const evidence = new Map<ClientLog, Set<string>>();
  for (const [session, all] of groupBy(claims, (claim) => claim.session)) {
    const [{ log }] = all as [(typeof all)[number]];
    if (all.length > 1)
      notes.push(
        `The logs of ${all.map((claimant) => claimant.log.name).join(' and ')} both claim session ${session}, so neither counts`,
      );
    else evidence.set(log, (evidence.get(log) ?? new Set<string>()).add(session));
  }
  return {
    evidence: [...evidence].map(([log, sessions]) => ({ log, sessions })),
    addresses,
    notes,
    clocks,
    unmatched,
  };
}

/**
 * A log that names no session says nothing of its clock until somebody else says which session it had. It began to speak of it when the
 * ensemble opened it; if that differs by whole quarters of an hour, the log is from another time zone.
 */
function putRight(log: ClientLog, openedMs: readonly number[], expiredMs: readonly number[]): ClientLog {
  if (log.clock.knownBy === 'record' || log.clock.knownBy === 'none') return log;
  const offs = log.sessions.flatMap(({ fromMs }) => openedMs.map((atMs) => fromMs - atMs));
  const byOpening = offs.map((offMs) => zoneBy(offMs, nearMs)).find((zoneMs) => zoneMs !== undefined);
  const learnedMs = log.sessions.find(({ end }) => end === 'expired')?.toMs;
  const byEnd = log.clock.knownBy === 'local' && learnedMs !== undefined && expiredMs.length === 1;
  const byMs = byOpening ?? (byEnd ? zoneByEnd(learnedMs, expiredMs[0]!) : undefined);
  if (byMs === undefined) {
    const isFar = offs.length > 0 && offs.every((offMs) => zoneBy(offMs, Infinity) === undefined);
    const isStray = isFar && log.sessions.every(({ opened }) => opened);
    return isStray ? { ...log, clock: { knownBy: 'none', offMs: 0, strayMs: offs[0]! } } : log;
  }
  const earlier = <T extends { atMs: number }>(entry: T): T => ({ ...entry, atMs: entry.atMs - byMs });
  const moved = ({ fromMs, toMs }: TimeRange) => ({ fromMs: fromMs - byMs, toMs: toMs - byMs });
  return {
    ...log,
    clock: { knownBy: 'record', offMs: byMs },
    entries: log.entries.map(earlier),
    losses: log.losses.map(earlier),
    covers: log.covers.map(moved),
    silences: log.silences.map(moved),
  };
}

/** @returns why its times may be wrong. */
function doubtsAbout({ clock: { knownBy, strayMs } }: ClientLog, title: string): string[] {
  if (strayMs !== undefined)
    return [
      `The times in ${title} are ${formatLongDuration(Math.abs(strayMs))} ${strayMs > 0 ? 'later' : 'earlier'} than ZooKeeper’s record of the ` +
        'same session. No time zone explains that, so what its client did after the loss is not known',
    ];
  return knownBy === 'local' ? [`${title} does not name its time zone, and was read as UTC`] : [];
}

/** @returns how its times have been converted, if they have. */
function conversionOf({ clock: { offMs } }: ClientLog, title: string): string[] {
  const zoneMs = zoneBy(offMs, Infinity);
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

/** Sessions that are offered for a log that names none. */
const mostOffered = 5;
/** A log may have times without fractions of a second. */
const nearMs = 2000;

function whyUnknown({ covers }: ClientLog, title: string): string {
  if (covers.length === 0) return `${title} has no line with a date and a time, and was left out`;
  return `${title} names none of the sessions that were here, and was left out`;
}

/** @returns the sessions that a log may have had which names none. */
function offeredTo(
  { sessions, covers }: ClientLog,
  title: string,
  ephemerals: readonly Ephemeral[],
): { says: string; sessions: string[] } | undefined {
  if (covers.length === 0 || sessions.length === 0 || sessions.some(({ id }) => id !== undefined)) return undefined;
  const byTime = ephemerals.filter(({ openedMs = NaN }) =>
    sessions.some(({ fromMs }) => Math.abs(fromMs - openedMs) < nearMs),
  );
  const all = [...new Set((byTime.length > 0 ? byTime : ephemerals).map(({ session }) => session))];
  const offered = all.slice(0, mostOffered);
  if (offered.length === 0) return undefined;
  const fits = byTime.length > 0 ? 'By its times, it may be' : 'There were';
  const more = all.length > mostOffered ? ' and others' : '';
  const says = `${title} does not say which session it had, and was left out. ${fits} ${offered.join(' or ')}${more}`;
  return { says, sessions: offered };
}
