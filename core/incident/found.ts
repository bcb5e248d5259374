/** From files that somebody opened, whatever they are, to what happened. */
import type { Hints, Unmatched } from './match.ts';
import { unusableFileKind, leftOut } from './left-out.ts';
import { namesFromData } from './names.ts';
import { decodeUtf8Loosely } from '../zk/utf8.ts';
import { type ClientFile, clientNames, isClientLog, lastPart, readClients } from './read-clients.ts';
import { type HistoryQuery, type ServerHistory, readHistory } from './read-history.ts';
import { historyOfTraces, isTrace, readClientTraces, type ClientTraceFile } from './read-trace.ts';
import { type NamedFile, type ServerFiles, serverFilesIn } from './server-files.ts';
import { isoOf } from './time-text.ts';
import { type NamedIncident, tellAll } from './told.ts';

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
export function foundIn(files: readonly NamedFile[], isNamed: (name: string) => boolean): IncidentSources {
  const servers = serverFilesIn(files);
  const traces = servers.others.filter(isTrace);
  const isLog = (file: NamedFile) => !isTrace(file) && !unusableFileKind(file) && isClientLog(file, isNamed(file.name));
  const logs = servers.others.filter(isLog);
  const names = clientNames(logs.map(({ name }) => name));
  return {
    servers,
    traces: readClientTraces(traces),
    clients: logs.map(({ name, pieces }, at) => ({ name: names[at]!, file: lastPart(name), pieces })),
    leftOut: leftOut(servers.others.filter((file) => !isTrace(file) && !isLog(file))),
  };
}

/** Whether there is anybody's word on who held: without it, logs of clients stand alone. */
export function hasHistory({ servers, traces }: IncidentSources): boolean {
  return servers.servers.length + servers.snapshots.length + traces.length > 0;
}

/** @throws {Unreadable} */
export function readFound({ servers, traces }: IncidentSources, asked: HistoryQuery): ServerHistory {
  return servers.servers.length + servers.snapshots.length > 0
    ? readHistory(servers, asked)
    : historyOfTraces(traces, asked);
}

export interface IncidentOptions extends Pick<Hints, 'howToTell'> {
  sinceMs?: number | undefined;
  /** Clients are called by what their znodes hold. */
  data?: boolean;
}

export function tellFound(
  found: IncidentSources,
  read: ServerHistory,
  options: IncidentOptions,
): { told: NamedIncident[]; unmatched: Unmatched[] } {
  const ephemerals = read.lines.flatMap((line) => line.ephemerals);
  const fromData = namesFromData(ephemerals, decodeUtf8Loosely);
  const clients = readClients(found.clients, ephemerals, { fromData, howToTell: options.howToTell });
  read.notes.push(...clients.notes);
  read.asides = [...clients.clocks, ...found.leftOut];
  read.addresses = clients.addresses;
  const traces = found.traces.map(({ trace }) => ({ log: trace, sessions: trace.sessions }));
  const told = tellAll(read, {
    names: options.data ? fromData : new Map(),
    witnesses: [...traces, ...clients.witnesses],
    sinceMs: options.sinceMs,
  });
  return { told, unmatched: clients.unmatched };
}

/** @returns why there is nothing to tell. @param whole all that there is in these logs, if only a part was asked for. */
export function whyNothing(read: ServerHistory, whole?: ServerHistory): string {
  const told = whole ? tellAll(whole, { names: new Map(), witnesses: [] }) : [];
  const there = [...new Set(told.map(({ incident }) => incident.path))];
  const named = there.slice(0, mostOthers).join(', ');
  const { fromMs, toMs } = whole ?? read;
  const covers = Number.isFinite(fromMs) ? `, from ${isoOf(fromMs)} to ${isoOf(toMs)}` : '';
  return [
    `these logs have no lock, election, semaphore or registration${whole ? ' in that place and time' : ''}${covers}`,
    there.length === 0
      ? 'only ephemeral znodes count: a lock that is a persistent one, as ShedLock’s, cannot be told from other data'
      : `elsewhere there are ${named}${there.length > mostOthers ? ` and ${there.length - mostOthers} more` : ''}`,
    ...read.notes,
  ].join('; ');
}
