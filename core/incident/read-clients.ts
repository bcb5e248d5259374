import type { LossDiagnosis, LogFile } from './client-log/client-log.ts';
import { diagnoseLoss } from './client-log/judge.ts';
import { readClientLogs } from './client-log/read-client-logs.ts';
import type { Ephemeral } from './ephemeral.ts';
import { groupBy } from './grouped.ts';
import { linesIn } from './lines-in.ts';
import { type Hints, match, type Matched } from './match.ts';
import type { NamedFile } from './server-files.ts';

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
  return lastPart(file).replace(ending, '').replace(date, '');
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
export function lastPart(path: string): string {
  return path.replace(/^.*[/\\]/s, '');
}

/** Whether this may be the log of a program. @param isNamed somebody named this very file, and did not only find it in a folder. */
export function isClientLog({ name, head }: NamedFile, isNamed: boolean): boolean {
  return head.length > 0 && !head.includes(0) && (isNamed || ending.test(name));
}

const hourMs = 3_600_000;

/** How far this machine's time zone is ahead of UTC: where a log names none, it is taken for that. */
// eslint-disable-next-line no-restricted-globals -- asks for the time zone, not for the time
const aheadMs = (localMs: number): number => localMs - Date.parse(new Date(localMs).toISOString().slice(0, -1));

export function readClients(
  files: readonly ClientFile[],
  ephemerals: readonly Ephemeral[],
  hints: Omit<Hints, 'told' | 'files'>,
): Matched {
  if (files.length === 0) return { witnesses: [], addresses: new Map(), notes: [], clocks: [], unmatched: [] };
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
  return match(logs, ephemerals, { ...hints, told, files: named });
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
export function judgeClients(files: readonly ClientFile[]): DiagnosedClient[] {
  return readClientLogs(files.map(logOf), { aheadMs }).flatMap((log): DiagnosedClient[] => {
    const judgement = diagnoseLoss(log);
    if (judgement) return [{ name: log.name, judgement }];
    return log.covers.length > 0 ? [{ name: log.name }] : [];
  });
}
