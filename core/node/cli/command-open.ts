import { spawn } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { openFiles } from '../../incidents/archive/open-files.ts';
import type { EntryStore } from '../../incidents/archive/stored-file.ts';
import {
  type IncidentSources,
  classifyFiles,
  hasHistory,
  mostOthers,
  readSources,
  explainSources,
  skippedIn,
  diagnoseSources,
  whyNoIncidents,
  whyNoHistory,
} from '../../incidents/sources.ts';
import type { DiagnosedClient } from '../../incidents/client-log/diagnose.ts';
import { quoteUnknownErrors, summariseLogs, whyNoDiagnosis } from '../../incidents/client-log/summary.ts';
import { fewNotes } from '../../incidents/wording.ts';
import { formatFirst } from '../../text/sentence.ts';
import { clientOf, isClientLog, nameLogs } from '../../incidents/match-clients.ts';
import type { HistoryQuery, ServerHistory } from '../../incidents/read-history.ts';
import { isTrace, readClientTrace } from '../../incidents/client-trace.ts';
import { shortOutcome, reportLines, reportOf, incidentTime } from '../../incidents/report.ts';
import { fileName, type NamedFile, serverFilesIn } from '../../incidents/files.ts';
import type { NamedIncident } from '../../incidents/explain.ts';
import { filesAt } from '../incident/find-files.ts';
import { temporaryStore } from '../incident/temporary-store.ts';
import { fastText } from '../wire/fast-text.ts';
import { writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import type { Options } from './options.ts';
import { saveText } from './out-file.ts';
import { progress, waitingFor, withProgress } from './progress.ts';

/** `zootrope open PATH…` */
export async function openCommand(paths: string[], options: Options): Promise<number> {
  if (paths.length === 0)
    throw new UsageError('"open" takes files or folders of a ZooKeeper server: zootrope open DATADIR/version-2');
  const { store, close } = temporaryStore();
  try {
    return await report(await filesIn(paths, options, store), paths, options);
  } finally {
    close();
  }
}

/** This module imports every lesson, which takes a while, and the diagnosis of a client's log needs none of them. */
const loadOutput = () => import('./incident-output.ts');

async function report(sources: IncidentSources, paths: string[], options: Options): Promise<number> {
  if (!hasHistory(sources)) return reportClientLogs(sources, paths, options);
  const query = queryOf(options, sources.clients.length > 0);
  const history = readAll(sources, query);
  const { incidents, onlyLogsAnswer } = explainSources(sources, history, {
    sinceMs: query.fromMs,
    data: options.data,
    sessionHint: 'if you know which, pass --client SESSION=FILE',
  });
  const [first] = incidents;
  if (!first) {
    const isFiltered = (options.path ?? options.from ?? options.to) !== undefined;
    if (onlyLogsAnswer && !isFiltered) return reportClientLogs(sources, paths, options);
    throw new UsageError(whyNoIncidents(history, isFiltered ? readAll(sources, { path: () => true }) : undefined));
  }
  const { incidentJson, incidentPage, incidentPicture, whyLine } = await loadOutput();
  const savePicture = (out: string): void =>
    saveText(out, /\.svg$/i.test(out) ? incidentPicture(first, history) : incidentPage(first, history));
  if (options.json) {
    if (options.out !== undefined) savePicture(options.out);
    writeOut(`${JSON.stringify(incidentJson(incidents, history))}\n`);
    return 0;
  }
  writeOut(`${reportLines(reportOf(first, history), whyLine(first)).join('\n')}\n`);
  const out = options.out ?? freeName();
  savePicture(out);
  writeOut(`The picture: ${out}\n${othersIn(incidents, history)}`);
  showFile(out);
  return 0;
}

async function filesIn(
  paths: readonly string[],
  { client = [] }: Options,
  store: EntryStore,
): Promise<IncidentSources> {
  const unread = new Set<string>();
  const note = (text: string): void => void unread.add(text);
  const open = (named: readonly string[]) =>
    waitingFor('unpacking', openFiles(filesAt(named, note), { store, note, isNamed: (name) => named.includes(name) }));
  const given = client.map(readClientOption);
  const all = await open(paths);
  const others = all.filter(({ name }) => !given.some(({ file }) => resolve(file) === resolve(name)));
  const notOfServers = new Set(serverFilesIn(others).others);
  const isOfClient = (log: NamedFile) => isClientLog(log, false) && given.some(({ file }) => isAt(log, file));
  const shown = others
    .filter((file) => !isOfClient(file))
    .map((file) => (notOfServers.has(file) ? withReadProgress(file) : file));
  const sources = classifyFiles(shown, (name) => paths.includes(name), unread);
  for (const { file, ...client } of withDistinctNames(given, others)) {
    // It may be an entry of an archive that is open already.
    const known = all.filter((log) => isAt(log, file));
    for (const log of known.length > 0 ? known : await open([file])) {
      const isItself = resolve(log.name) === resolve(file);
      if (isItself && isTrace(log)) sources.traces.push(...readClientTrace(withReadProgress(log), client.name));
      else if (isItself || isClientLog(log, false))
        sources.clients.push({ ...client, file: fileName(log.name), pieces: withReadProgress(log).pieces });
      else if (known.length === 0) note(`${log.name} was left out: its name is not that of a log`);
    }
  }
  return sources;
}

/** Whether the file is at this path, or in the folder or archive there. */
function isAt({ name }: NamedFile, path: string): boolean {
  return `${resolve(name)}${sep}`.startsWith(`${resolve(path)}${sep}`);
}

/** Shows progress whenever a client's log or trace is read. The servers' files have one bar for all: see `readAll`. */
function withReadProgress(file: NamedFile): NamedFile {
  function* pieces(): Generator<Uint8Array> {
    const bar = progress();
    let bytes = 0;
    try {
      for (const piece of file.pieces()) {
        bar.update(`reading ${fileName(file.name)}`, bytes / file.bytes);
        bytes += piece.length;
        yield piece;
      }
    } finally {
      bar.clear();
    }
  }
  return { ...file, pieces };
}

interface ClientOption {
  name: string;
  file: string;
  session?: string;
}

/** A log that was given only a session is named after its file, which mustn't merge `a/app.log` with `b/app.log`. */
function withDistinctNames(given: readonly ClientOption[], others: readonly NamedFile[]): ClientOption[] {
  const files = given.map(
    ({ name, session }) => given.find((first) => first.name === name && first.session === session)!.file,
  );
  const logs = others.filter((file) => isClientLog(file, false)).map(({ name }) => name);
  const names = nameLogs([...files, ...logs].map((file) => resolve(file)));
  return given.map((client, at) => (client.session === undefined ? client : { ...client, name: names[at]!.name }));
}

/** Parses `NAME=FILE`. A session id may replace the name. @throws {UsageError} */
function readClientOption(given: string): ClientOption {
  const [, name, file] = /^([^=]+)=(.+)$/s.exec(given) ?? [];
  if (name === undefined || file === undefined) throw new UsageError(`--client takes NAME=FILE, not "${given}"`);
  return /^0x[0-9a-f]+$/.test(name) ? { name: clientOf(file), file, session: name } : { name, file };
}

/** With only clients' logs, we can still say why a session was lost. */
async function reportClientLogs(sources: IncidentSources, paths: string[], { json }: Options): Promise<number> {
  const logs = diagnoseSources(sources);
  const notes = skippedIn(sources);
  const summary = summariseLogs(logs);
  const errors = quoteUnknownErrors(logs);
  const quotes = errors ? [errors.heading, ...errors.quotes.map(({ text, where }) => `  - “${text}” (${where})`)] : [];
  if (!summary) {
    const why = logs.length > 0 ? await explainNoDiagnosis(logs) : [whyNoHistory(paths, sources.servers.others)];
    throw new UsageError([[...why, ...fewNotes(notes)].join('; '), ...quotes].join('\n'));
  }
  const clients = logs.flatMap(({ name, main, judgement }) =>
    main ? { name, file: main.source.file, judgement } : [],
  );
  const items = summary.items.map(({ says, where }) => `  - ${says} (${where})`);
  const lines = [summary.headline, summary.detail, ...items, ...quotes, ...fewNotes(notes).map((note) => `${note}.`)];
  writeOut(`${json ? JSON.stringify({ clients, notes, unknownErrors: errors?.quotes }) : lines.join('\n')}\n`);
  return 0;
}

async function explainNoDiagnosis(logs: readonly DiagnosedClient[]): Promise<string[]> {
  const titles = logs.map(({ title }) => title);
  const why = `${formatFirst(titles, 3)}: ${whyNoDiagnosis(logs)}`;
  if (logs.some(({ isRecognised }) => isRecognised))
    return [why, 'who held a lock is in the server’s files: add its version-2 folder'];
  const [{ lessonReference }, { lessonsForLog }] = await Promise.all([loadOutput(), import('./lessons-for-log.ts')]);
  const matching = lessonsForLog(logs.map(({ excerpt }) => excerpt).join('\n'));
  return [why, ...matching.map((lesson) => `its words match ${lessonReference(lesson)}`)];
}

function queryOf({ path, from, to, data }: Options, hasClients: boolean): HistoryQuery & { fromMs?: number } {
  if (from !== undefined && to !== undefined && instantOf('from', from) > instantOf('to', to))
    throw new UsageError(`--from ${from} is later than --to ${to}; swap them`);
  const root = path?.replace(/(?<=.)\/+$/, '') ?? '/';
  return {
    // kazoo keeps a semaphore's queue next to it.
    path: (at) => root === '/' || at === root || at.startsWith(`${root}/`) || at.startsWith(`${root}-__lock__/`),
    ...(from !== undefined && { fromMs: instantOf('from', from) }),
    ...(to !== undefined && { toMs: instantOf('to', to) }),
    // The znodes' data also helps to match clients' logs to sessions.
    data: data === true || hasClients,
  };
}

/** In UTC unless it has a zone, like all times that we print. */
function instantOf(option: string, text: string): number {
  const zone = /[T ].*(Z|[+-]\d\d:?\d\d)$/.test(text) ? '' : 'Z';
  const atMs = Date.parse(/^\d{4}-\d\d-\d\d$/.test(text) ? text : text.replace(' ', 'T') + zone);
  if (Number.isNaN(atMs))
    throw new UsageError(`--${option} takes a time such as 2026-12-17T21:40, in UTC, not "${text}"`);
  return atMs;
}

function readAll(sources: IncidentSources, query: HistoryQuery): ServerHistory {
  return withProgress((bar) => {
    const onProgress = (part: number, atMs: number) =>
      bar.update(`${Math.round(100 * part)} %, ${new Date(atMs).toISOString()}`, part);
    return readSources(sources, { ...query, decodeText: fastText(), onProgress });
  });
}

/** The default name never overwrites an existing file. */
function freeName(): string {
  const folder = isWritable('.') ? '' : tmpdir();
  for (let count = 1; ; count++) {
    const name = join(folder, `zootrope-incident${count === 1 ? '' : `-${count}`}.html`);
    if (!existsSync(name)) return name;
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function othersIn([, ...others]: readonly NamedIncident[], history: ServerHistory): string {
  if (others.length === 0) return '';
  const lines = others
    .slice(0, mostOthers)
    .map((named) => `  ${incidentTime(named.incident, history)}  ${named.incident.path}  ${shortOutcome(named)}`);
  if (others.length > mostOthers) lines.push(`  and ${others.length - mostOthers} more; --json has them all`);
  return ['', 'Also in these logs; --path draws another:', ...lines, ''].join('\n');
}

/** Opens a file in the browser, if this is an interactive local terminal with a display. */
function showFile(file: string): void {
  const { platform, env, stdout } = process;
  const hasDisplay = platform === 'darwin' || platform === 'win32' || (env['DISPLAY'] ?? env['WAYLAND_DISPLAY']);
  if (!stdout.isTTY || !hasDisplay || env['SSH_CONNECTION'] !== undefined) return;
  const [command, ...args] =
    platform === 'darwin' ? ['open'] : platform === 'win32' ? ['cmd', '/c', 'start', ''] : ['xdg-open'];
  const browser = spawn(command, [...args, resolve(file)], { stdio: 'ignore', detached: true });
  // The path has been printed, which is enough if no browser can be started.
  browser.on('error', () => undefined);
  browser.unref();
}
