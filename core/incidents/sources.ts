/** The entry point: sorts the files that the user opened, reads them, and explains the incidents in them. */
import {
  type Hints,
  type Unmatched,
  type ClientFile,
  nameLogs,
  diagnoseClients,
  isClientLog,
  readClients,
} from './match-clients.ts';
import type { DiagnosedClient } from './client-log/diagnose.ts';
import { summariseLogs, whyNoDiagnosis } from './client-log/summary.ts';
import { namesFromData } from './names.ts';
import { formatFirst } from '../text/sentence.ts';
import { type HistoryQuery, type ServerHistory, readHistory } from './read-history.ts';
import { historyOfTraces, isTrace, readClientTraces, type ClientTraceFile } from './client-trace.ts';
import { fileName, type NamedFile, type ServerFiles, serverFilesIn, withoutCopies } from './files.ts';
import { unreadTimeNotes } from './period.ts';
import { fewNotes, formatIsoTime } from './wording.ts';
import { type NamedIncident, explainIncidents } from './explain.ts';
import { isTransactionLog } from '../zk/disk/log-record.ts';
import { baseName } from '../zk/paths.ts';

export interface IncidentSources {
  servers: ServerFiles;
  traces: ClientTraceFile[];
  /** Client logs, by the client that wrote them. */
  clients: ClientFile[];
  /** Sentences about the files that are of no use here. */
  leftOut: string[];
  /** A sentence for each file that may matter, but wasn't read whole. Damage shows, and is added, while files are read. */
  unread: Set<string>;
}

/** How many other locks a short list names. */
export const mostOthers = 8;

/** @param isNamed whether the user named this file itself, and not just its folder. @throws {Unreadable} */
export function classifyFiles(
  files: readonly NamedFile[],
  isNamed: (name: string) => boolean,
  unread = new Set<string>(),
): IncidentSources {
  const servers = serverFilesIn(files);
  const traces = withoutCopies(servers.others.filter(isTrace));
  const isLog = (file: NamedFile) => !isTrace(file) && !unusableFileKind(file) && isClientLog(file, isNamed(file.name));
  const logs = withoutCopies(servers.others.filter(isLog));
  const ignored = servers.others.filter((file) => !isTrace(file) && !isLog(file));
  for (const file of ignored.filter(isMeantAsLog)) unread.add(`${file.name} was left out: ${whyNoLog(file)}`);
  const names = nameLogs(logs.map(({ name }) => name));
  return {
    servers,
    traces: readClientTraces(traces),
    clients: logs.map(({ pieces }, at) => ({ ...names[at]!, pieces })),
    leftOut: describeIgnoredFiles(ignored.filter((file) => !isMeantAsLog(file) && !usual.test(baseName(file.name)))),
    unread,
  };
}

/** @returns sentences that name every file that was not read, or not whole. Call it after reading. */
export function skippedIn({ unread, leftOut }: IncidentSources): string[] {
  return [...unread, ...leftOut];
}

/** Diagnoses the clients' logs, for when no history shows an incident. One that the answer would leave out gets a note. */
export function diagnoseSources({ servers, clients, unread }: IncidentSources): DiagnosedClient[] {
  if (servers.snapshots.length > 0) unread.add('The snapshots show no lock, and the transaction logs are missing');
  const logs = diagnoseClients(clients);
  if (logs.some(({ judgement }) => judgement))
    for (const log of logs) if (!log.judgement) unread.add(`${log.title}: ${whyNoDiagnosis([log])}`);
  return logs;
}

/** Whether any source records who held a lock. Clients' logs alone don't. */
export function hasHistory({ servers, traces }: IncidentSources): boolean {
  return servers.servers.length + servers.snapshots.length + traces.length > 0;
}

/** @throws {Unreadable} */
export function readSources({ servers, traces }: IncidentSources, query: HistoryQuery): ServerHistory {
  const hasServerFiles = servers.servers.length + servers.snapshots.length > 0;
  return hasServerFiles ? readHistory(servers, query) : historyOfTraces(traces, query);
}

export interface IncidentOptions extends Pick<Hints, 'sessionHint'> {
  sinceMs?: number | undefined;
  /** Name clients by the data of their znodes. */
  data?: boolean;
}

export function explainSources(
  sources: IncidentSources,
  history: ServerHistory,
  options: IncidentOptions,
): { incidents: NamedIncident[]; unmatched: Unmatched[]; onlyLogsAnswer: boolean } {
  const ephemerals = history.queues.flatMap((queue) => queue.ephemerals);
  const fromData = namesFromData(ephemerals);
  const clients = readClients(sources.clients, ephemerals, { fromData, sessionHint: options.sessionHint });
  const damagedTraces = history.source === 'clients' ? [] : sources.traces.flatMap(({ notes }) => notes);
  history.notes.push(...sources.unread, ...damagedTraces, ...strangeTraces(sources, history), ...clients.notes);
  history.notes.push(...unreadTimeNotes(history, options.sinceMs));
  history.asides = [...clients.clocks, ...sources.leftOut];
  history.addresses = clients.addresses;
  const traces = sources.traces.map(({ trace }) => ({ log: trace, sessions: trace.sessions }));
  const incidents = explainIncidents(history, {
    names: options.data ? fromData : new Map(),
    evidence: [...traces, ...clients.evidence],
    sinceMs: options.sinceMs,
  });
  if (sources.unread.size > 0)
    for (const { incident, headline } of incidents)
      if (!incident.lost) headline.text += ' Not every file could be read.';
  // The servers' files show no events here, so they mustn't hide what the other logs say.
  const summary =
    history.isMoment || incidents.length === 0 ? summariseLogs(diagnoseClients(sources.clients)) : undefined;
  if (summary) history.asides.unshift(`From the text logs: ${summary.headline} ${summary.detail.slice(0, -1)}`);
  const onlyLogsAnswer = summary !== undefined && history.isMoment === true && incidents.length === 0;
  return { incidents, unmatched: clients.unmatched, onlyLogsAnswer };
}

/** @returns a sentence for each trace that adds nothing to the servers' history. */
function strangeTraces({ traces }: IncidentSources, { queues, source }: ServerHistory): string[] {
  if (source === 'clients' || traces.length === 0) return [];
  const known = new Set(queues.flatMap(({ ephemerals }) => ephemerals.map(({ session }) => session)));
  return traces
    .filter(({ trace }) => ![...trace.sessions].some((session) => known.has(session)))
    .map(({ trace }) => `The trace of ${trace.name} names none of the sessions involved, and was left out`);
}

/** @returns why no incident was found. @param whole the unfiltered history, if only a part was asked for. */
export function whyNoIncidents(history: ServerHistory, whole?: ServerHistory): string {
  const skipped = fewNotes([...history.notes, ...(history.asides ?? [])]);
  if (history.isMoment)
    return [
      'the transaction logs are missing, and the snapshots alone show no lock, election, semaphore or registration' +
        (whole ? ' in that place and time' : ''),
      'add the files log.* from version-2/ below the server’s dataLogDir',
      ...skipped,
    ].join('; ');
  const incidents = whole ? explainIncidents(whole, { names: new Map(), evidence: [] }) : [];
  const paths = [...new Set(incidents.map(({ incident }) => incident.path))];
  const { fromMs, toMs } = whole ?? history;
  const covers = Number.isFinite(fromMs) ? `, from ${formatIsoTime(fromMs)} to ${formatIsoTime(toMs)}` : '';
  return [
    `these logs have no lock, election, semaphore or registration${whole ? ' in that place and time' : ''}${covers}`,
    paths.length === 0
      ? 'only ephemeral znodes count: a lock in a persistent znode, such as ShedLock’s, looks like any other data'
      : `elsewhere there are ${formatFirst(paths, mostOthers)}`,
    ...skipped,
  ].join('; ');
}

/** @returns why these files have no history. */
export function whyNoHistory(paths: readonly string[], files: readonly NamedFile[]): string {
  const archive = files.find((file) => unusableFileKind(file) === archiveKind);
  if (archive) return `${archive.name} is an archive, but not zip, tar or tar.gz: unpack it, and open the folder`;
  const blank = files.find(({ bytes }) => bytes === 0);
  if (blank && paths.includes(blank.name)) return `${blank.name} is empty`;
  const empty = files.find(({ head }) => isTransactionLog(head));
  if (empty) return `${empty.name} has no transactions yet; the server’s other logs may have some`;
  const named = paths.map((path) => {
    const file = files.find(({ name }) => name === path);
    return file ? nameWithKind(file) : path;
  });
  return `no transaction log in ${formatFirst(named, mostOthers)}; a server keeps them in version-2/ below its dataLogDir, or else its dataDir`;
}

const archiveKind = 'an archive';

/** Magic numbers, as Latin-1. Office documents are ZIP archives too, so their names are checked first. */
const kinds: readonly [RegExp, string][] = [
  [/^(?:\u0089PNG|\u00ff\u00d8\u00ff|GIF8|RIFF[^]{4}WEBP|[^]{4}ftyp(?:heic|avif|mif1)|<svg)/, 'a picture'],
  [/^%PDF-/, 'a PDF'],
  [/^(?:PK[^\w\s]{2}|7z\u00bc\u00af)|^[^]{257}ustar/, archiveKind],
];
const document = /\.(?:docx|xlsx|pptx|od[tsp])$/i;
/** Compression formats that we don't read, recognised by name only. */
const archive = /\.(?:tbz2?|txz|bz2|xz|zst|lz4|rar)$/i;

/** @returns the kind of a file that is clearly not a log, such as `a picture`. */
function unusableFileKind({ name, head }: Pick<NamedFile, 'name' | 'head'>): string | undefined {
  if (document.test(name)) return 'a document';
  if (archive.test(name)) return archiveKind;
  const text = String.fromCharCode(...head);
  return kinds.find(([beginning]) => beginning.test(text))?.[1];
}

/** Files that are normally found next to the logs, and not worth mentioning. */
const usual =
  /^(?:\..*|myid|acceptedEpoch|currentEpoch|initialize|replace_existing|.*\.pid|.*\.cfg(?:\..*)?|log4j.*|logback.*|Thumbs\.db|desktop\.ini)$/;

/** Whether a server or a client seems to have written it, although it can't be read as their log. */
function isMeantAsLog(file: NamedFile): boolean {
  if (file.bytes === 0 || unusableFileKind(file) || usual.test(baseName(file.name))) return false;
  return (
    isTransactionLog(file.head) || /(?:^|[.-])(?:log|snapshot)(?:\.[0-9a-f]+)?(?:\.gz)?$/.test(fileName(file.name))
  );
}

function whyNoLog({ head }: NamedFile): string {
  return isTransactionLog(head) ? 'it begins with no transaction' : 'its beginning is damaged, or it is no log';
}

/** A few files share a sentence. Many get one each, so that `fewNotes` can count them. */
function describeIgnoredFiles(files: readonly NamedFile[]): string[] {
  const names = files.map(nameWithKind);
  const lists = names.length > 0 && names.length <= mostOthers ? [names.join(', ')] : names;
  return lists.map((list) => `Ignored ${list}: not recognised as a server’s file or a log`);
}

/** @returns `shot.png (a picture)` */
function nameWithKind(file: NamedFile): string {
  const kind = file.bytes === 0 ? 'empty' : unusableFileKind(file);
  return `${file.name}${kind === undefined ? '' : ` (${kind})`}`;
}
