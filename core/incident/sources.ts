/** From files that somebody opened, whatever they are, to what happened. */
import {
  type Hints,
  type Unmatched,
  type ClientFile,
  clientNames,
  isClientLog,
  fileName,
  readClients,
} from './match-clients.ts';
import { namesFromData } from './names.ts';
import { decodeUtf8Loosely } from '../zk/utf8.ts';
import { type HistoryQuery, type ServerHistory, readHistory } from './read-history.ts';
import { historyOfTraces, isTrace, readClientTraces, type ClientTraceFile } from './client-trace.ts';
import { type NamedFile, type ServerFiles, serverFilesIn } from './files.ts';
import { formatIsoTime } from './wording.ts';
import { type NamedIncident, explainIncidents } from './explain.ts';
import { isTransactionLog } from '../zk/disk/log-record.ts';

export interface IncidentSources {
  servers: ServerFiles;
  traces: ClientTraceFile[];
  /** Client logs, by the client that wrote them. */
  clients: ClientFile[];
  /** What else there is: a sentence, if there is any. */
  leftOut: string[];
}

/** Other locks that are named where there is little room. */
export const mostOthers = 8;

/**
 * @param isNamed whether somebody named this very file, and not only a folder that it is in.
 * @throws {Unreadable}
 */
export function classifyFiles(files: readonly NamedFile[], isNamed: (name: string) => boolean): IncidentSources {
  const servers = serverFilesIn(files);
  const traces = servers.others.filter(isTrace);
  const isLog = (file: NamedFile) => !isTrace(file) && !unusableFileKind(file) && isClientLog(file, isNamed(file.name));
  const logs = servers.others.filter(isLog);
  const names = clientNames(logs.map(({ name }) => name));
  return {
    servers,
    traces: readClientTraces(traces),
    clients: logs.map(({ name, pieces }, at) => ({ name: names[at]!, file: fileName(name), pieces })),
    leftOut: describeIgnoredFiles(servers.others.filter((file) => !isTrace(file) && !isLog(file))),
  };
}

/** Whether there is anybody's word on who held: without it, logs of clients stand alone. */
export function hasHistory({ servers, traces }: IncidentSources): boolean {
  return servers.servers.length + servers.snapshots.length + traces.length > 0;
}

/** @throws {Unreadable} */
export function readSources({ servers, traces }: IncidentSources, asked: HistoryQuery): ServerHistory {
  return servers.servers.length + servers.snapshots.length > 0
    ? readHistory(servers, asked)
    : historyOfTraces(traces, asked);
}

export interface IncidentOptions extends Pick<Hints, 'sessionHint'> {
  sinceMs?: number | undefined;
  /** Clients are called by what their znodes hold. */
  data?: boolean;
}

export function explainSources(
  found: IncidentSources,
  read: ServerHistory,
  options: IncidentOptions,
): { told: NamedIncident[]; unmatched: Unmatched[] } {
  const ephemerals = read.queues.flatMap((line) => line.ephemerals);
  const fromData = namesFromData(ephemerals, decodeUtf8Loosely);
  const clients = readClients(found.clients, ephemerals, { fromData, sessionHint: options.sessionHint });
  read.notes.push(...clients.notes);
  read.asides = [...clients.clocks, ...found.leftOut];
  read.addresses = clients.addresses;
  const traces = found.traces.map(({ trace }) => ({ log: trace, sessions: trace.sessions }));
  const told = explainIncidents(read, {
    names: options.data ? fromData : new Map(),
    evidence: [...traces, ...clients.evidence],
    sinceMs: options.sinceMs,
  });
  return { told, unmatched: clients.unmatched };
}

/** @returns why there is nothing to tell. @param whole all that there is in these logs, if only a part was asked for. */
export function whyNoIncidents(read: ServerHistory, whole?: ServerHistory): string {
  const told = whole ? explainIncidents(whole, { names: new Map(), evidence: [] }) : [];
  const there = [...new Set(told.map(({ incident }) => incident.path))];
  const named = there.slice(0, mostOthers).join(', ');
  const { fromMs, toMs } = whole ?? read;
  const covers = Number.isFinite(fromMs) ? `, from ${formatIsoTime(fromMs)} to ${formatIsoTime(toMs)}` : '';
  return [
    `these logs have no lock, election, semaphore or registration${whole ? ' in that place and time' : ''}${covers}`,
    there.length === 0
      ? 'only ephemeral znodes count: a lock that is a persistent one, as ShedLock’s, cannot be told from other data'
      : `elsewhere there are ${named}${there.length > mostOthers ? ` and ${there.length - mostOthers} more` : ''}`,
    ...read.notes,
  ].join('; ');
}

/** @returns why there is nothing to read in these files. */
export function whyNoHistory(paths: readonly string[], files: readonly NamedFile[]): string {
  const archive = files.find((file) => unusableFileKind(file) === 'an archive');
  if (archive) return `${archive.name} is an archive: unpack it, and open the folder`;
  const blank = files.find(({ bytes }) => bytes === 0);
  if (blank && paths.includes(blank.name)) return `${blank.name} is empty`;
  const empty = files.find(({ head }) => isTransactionLog(head));
  if (empty) return `${empty.name} has no transactions yet; the server’s other logs may have some`;
  const named = paths.map((path) => {
    const file = files.find(({ name }) => name === path);
    return file ? nameWithKind(file) : path;
  });
  return `no transaction log in ${named.join(', ')}; a server keeps them in version-2/ below its dataLogDir, or else its dataDir`;
}

/** Source: the magic numbers of these formats, as Latin-1. Office documents are archives, too, but nobody wants to unpack them. */
const kinds: readonly [RegExp, string][] = [
  [/^(?:\u0089PNG|\u00ff\u00d8\u00ff|GIF8|RIFF[^]{4}WEBP|[^]{4}ftyp(?:heic|avif|mif1)|<svg)/, 'a picture'],
  [/^%PDF-/, 'a PDF'],
  [/^(?:PK[^\w\s]{2}|7z\u00bc\u00af)|^[^]{257}ustar/, 'an archive'],
];
const document = /\.(?:docx|xlsx|pptx|od[tsp])$/i;
/** Packed in a way that is not read here, so only the name shows it. */
const archive = /\.(?:tgz|tbz2?|txz|bz2|xz|zst|lz4|rar)$/i;

/** @returns what a file is that neither a server nor a client can have written, if that shows. */
export function unusableFileKind({ name, head }: Pick<NamedFile, 'name' | 'head'>): string | undefined {
  if (document.test(name)) return 'a document';
  if (archive.test(name)) return 'an archive';
  const text = String.fromCharCode(...head);
  return kinds.find(([beginning]) => beginning.test(text))?.[1];
}

/** What a server, its administrator or an operating system has beside the logs. */
const usual =
  /^(?:\..*|myid|acceptedEpoch|currentEpoch|initialize|replace_existing|.*\.pid|.*\.cfg(?:\..*)?|log4j.*|logback.*|Thumbs\.db|desktop\.ini)$/;
/** Nobody reads a longer list. */
const mostNames = 5;

/** @param others files that nobody could use. @returns a sentence that names those which somebody may miss. */
export function describeIgnoredFiles(others: readonly NamedFile[]): string[] {
  const missed = others.filter(({ name, bytes, head }) => {
    return bytes > 0 && !isTransactionLog(head) && !usual.test(name.slice(name.lastIndexOf('/') + 1));
  });
  if (missed.length === 0) return [];
  const names = missed.slice(0, mostNames).map(nameWithKind).join(', ');
  const more = missed.length > mostNames ? ` and ${missed.length - mostNames} more` : '';
  return [`Left out, as neither a server nor a client wrote ${missed.length === 1 ? 'it' : 'them'}: ${names}${more}`];
}

/** @returns `shot.png (a picture)` */
export function nameWithKind(file: NamedFile): string {
  const kind = unusableFileKind(file);
  return `${file.name}${kind === undefined ? '' : ` (${kind})`}`;
}
