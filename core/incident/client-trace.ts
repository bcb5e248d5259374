/** Reads the trace that a client of ours keeps of its locks, elections and registrations. */
import type { TraceRecord, Typed } from '../trace/record.ts';
import { baseName } from '../zk/paths.ts';
import type { End, Ephemeral, EphemeralQueue } from './ephemeral.ts';
import { groupBy } from './group-by.ts';
import type { CertaintyLog } from './aftermath.ts';
import { queuePosition } from './znode-paths.ts';
import { timestampReader } from './client-log/timestamps.ts';
import { isCutShort, readHeader, readRecord, TraceError } from '../trace/ndjson.ts';
import { linesIn, type NamedFile, Unreadable } from './files.ts';
import type { HistoryQuery, ServerHistory } from './read-history.ts';

/** A client's trace, when it was written, and what is wrong with the file. */
export interface ClientTraceFile {
  trace: ClientTrace;
  fromMs: number;
  toMs: number;
  notes: string[];
}

const beginning = '{"schema":"zootrope-trace"';

/** Whether this file is a trace, and not a server's log or that of another library. */
export function isTrace({ head }: Pick<NamedFile, 'head'>): boolean {
  return String.fromCharCode(...head.subarray(0, beginning.length)) === beginning;
}

/** Reads the traces of several clients, which are called by the names of their files. */
export function readClientTraces(files: readonly NamedFile[]): ClientTraceFile[] {
  const names = files.map(({ name }) => shortOf(name).replace(/(?<=.)\.[^.]*$/, ''));
  return files.map((file, at) => {
    const isUnique = names.indexOf(names[at]!) === names.lastIndexOf(names[at]!);
    return readClientTrace(file, isUnique ? names[at]! : file.name);
  });
}

/**
 * Reads what one client has written, in one process after another.
 *
 * @param name what to call the client.
 * @throws {Unreadable} for a lesson's trace.
 */
export function readClientTrace(file: NamedFile, name: string): ClientTraceFile {
  const { trace, begin, add } = clientTraceReader(name);
  const notes: string[] = [];
  let [fromMs, toMs, startedAtMs] = [Infinity, -Infinity, 0];
  let [count, lastMs, number] = [0, 0, 0];
  let isWhole = true;
  /** Of a line that ends too soon. The last one does if its writer was killed. */
  let cutAt: number | undefined;
  const damaged = (line: number) =>
    notes.push(`${shortOf(file.name)} is damaged at line ${line}; perhaps two clients have written to it`);
  for (const text of linesIn(file.pieces())) {
    number++;
    if (cutAt !== undefined) damaged(cutAt);
    cutAt = undefined;
    if (text.startsWith(beginning) && !isCutShort(text)) {
      startedAtMs = startOf(file.name, text);
      fromMs = Math.min(fromMs, startedAtMs);
      [count, lastMs, isWhole] = [0, 0, true];
      begin(startedAtMs);
    } else if (isWhole) {
      try {
        const record = readRecord(text, count++, lastMs);
        lastMs = record.atMs;
        add(record);
      } catch (error) {
        if (!(error instanceof TraceError)) throw error;
        isWhole = false;
        if (isCutShort(text)) cutAt = number;
        else damaged(number);
      }
    }
    toMs = Math.max(toMs, startedAtMs + lastMs);
  }
  return { trace, fromMs, toMs, notes };
}

const shortOf = (file: string) => file.replace(/^.*[/\\]/s, '');

function startOf(file: string, line: string): number {
  const { lesson, startedAt } = readHeader(line);
  if (lesson === '' && startedAt !== undefined) return timestampReader({})(startedAt)!.atMs;
  throw new Unreadable(
    `${file} is a run of the lesson "${lesson}"; zootrope check takes it, and zootrope figure draws the lesson`,
  );
}

/** What the clients knew, where there is no server's log. */
export function historyOfTraces(
  traces: readonly ClientTraceFile[],
  { path: isWanted, toMs = Infinity }: HistoryQuery,
): ServerHistory {
  const lines = linesOfTraces(
    traces.map(({ trace }) => trace),
    isWanted,
  ).map((line) => ({
    ...line,
    ephemerals: line.ephemerals.filter((ephemeral) => ephemeral.fromMs <= toMs),
  }));
  return {
    queues: lines,
    fromMs: Math.min(...traces.map((trace) => trace.fromMs)),
    toMs: Math.max(...traces.map((trace) => trace.toMs)),
    transactions: 0,
    gaps: [],
    notes: traces.flatMap(({ notes }) => notes),
    source: 'clients',
  };
}

export interface ClientTrace extends CertaintyLog {
  sureUntilMs: Map<string, number>;
  sessions: Set<string>;
  /** Its own znodes, as far as it knew of them. */
  ephemerals: Ephemeral[];
  /** By path, when it was told that another client's znode had gone. */
  gone: Map<string, number>;
}

export function clientTraceReader(name: string) {
  const trace: ClientTrace = {
    name,
    sessions: new Set(),
    sureUntilMs: new Map(),
    ephemerals: [],
    gone: new Map(),
  };
  const { sureUntilMs, ephemerals, gone } = trace;
  /** By the address of the machine that looks after it. */
  const here = new Map<string, Ephemeral>();
  const entries = new Map<string, string>();
  let [startedAtMs, lastMs, session] = [0, 0, ''];
  let timeoutMs: number | undefined;

  function come(actor: string, path: string, token: number): Ephemeral {
    const { kind, number = -1, leases } = queuePosition(path);
    const [heldFromMs, toMs, end, data] = [undefined, undefined, undefined, undefined];
    const one = { path, kind, number, leases, session, token, fromMs: lastMs, heldFromMs, toMs, end, timeoutMs, data };
    ephemerals.push(one);
    here.set(actor, one);
    return one;
  }

  function go(actor: string, end: End): void {
    const one = here.get(actor);
    if (!one) return;
    one.toMs = lastMs;
    one.end = end;
    here.delete(actor);
    if (end !== 'unseen') doubt(one);
  }

  function doubt(ephemeral: Ephemeral | undefined): void {
    if (ephemeral && !sureUntilMs.has(baseName(ephemeral.path))) sureUntilMs.set(baseName(ephemeral.path), lastMs);
  }

  function hold(ephemeral: Ephemeral): void {
    ephemeral.heldFromMs ??= lastMs;
    sureUntilMs.delete(baseName(ephemeral.path));
  }

  function hear(actor: string, event: Typed, to: string, effects: readonly Typed[]): void {
    if (event.type === 'notified' && event['event'] === 'NodeDeleted' && !gone.has(event['path'] as string))
      gone.set(event['path'] as string, lastMs);
    if (event.type === 'replied' && /\benter$/.test(event['id'] as string) && event['error'] === null) {
      const { path, stat } = event['body'] as { path: string; stat: { czxid: number } };
      come(actor, path, stat.czxid);
    }
    for (const effect of effects) {
      if (effect.type === 'held')
        hold(here.get(actor) ?? come(actor, effect['path'] as string, effect['token'] as number));
      if (effect.type === 'doubted') doubt(here.get(actor));
      if (effect.type === 'lost') go(actor, endBy(event) ?? 'removed');
      if (effect.type === 'released' || effect.type === 'failed') go(actor, endBy(event) ?? 'released');
      if (effect.type === 'submit' && effect['id'] === 'register')
        entries.set(actor, (effect['request'] as { path: string }).path);
    }
    if (to === 'releasing') doubt(here.get(actor));
    const entry = entries.get(actor);
    if (entry === undefined) return;
    if (to === 'registered' && !here.has(actor)) hold(come(actor, entry, 0));
    // Back to registering, it has lost its entry.
    const end = endBy(event) ?? (to === 'withdrawn' ? 'released' : /^registering/.test(to) ? 'removed' : undefined);
    if (end) go(actor, end);
  }

  return {
    trace,
    /** A process began to write, perhaps after another had been killed. */
    begin(atMs: number): void {
      // The process that wrote before this one is gone, and its session ended some time after its last word.
      for (const actor of here.keys()) go(actor, 'unseen');
      entries.clear();
      startedAtMs = atMs;
    },
    add(record: TraceRecord): void {
      lastMs = startedAtMs + record.atMs;
      if (record.kind === 'session') {
        session = record.session;
        trace.sessions.add(session);
        if (record.expiresMs !== undefined) timeoutMs = record.expiresMs - record.atMs;
      }
      if (record.kind === 'step') hear(record.actor, record.event, record.to, record.effects);
    },
  };
}

/** How the session ended, if that is what a machine was told. */
function endBy({ type, error }: Typed): End | undefined {
  if (type === 'expired' || error === 'SessionExpired') return 'expired';
  return type === 'closed' ? 'closed' : undefined;
}

/** Puts together what several clients knew of the lines in which they stood. @param isWanted whether to follow the znode at a path. */
export function linesOfTraces(traces: readonly ClientTrace[], isWanted: (path: string) => boolean): EphemeralQueue[] {
  const goneMs = new Map<string, number>();
  for (const { gone } of traces)
    for (const [path, atMs] of gone) goneMs.set(path, Math.min(atMs, goneMs.get(path) ?? Infinity));
  const wanted = traces.flatMap(({ ephemerals }) => ephemerals).filter(({ path }) => isWanted(path));
  return [...groupBy(wanted, ({ path }) => queuePosition(path).parent)].map(([path, all]): EphemeralQueue => {
    const nextMs = nextHolders(all);
    const ephemerals = all
      .sort((a, b) => a.fromMs - b.fromMs)
      .map((ephemeral) =>
        withEnd(ephemeral, Math.min(goneMs.get(ephemeral.path) ?? Infinity, nextMs.get(ephemeral) ?? Infinity)),
      );
    // Clients that keep no trace may have been there, too.
    return { path, ephemerals, count: ephemerals.length, isWhole: false, recordsHolders: true };
  });
}

/** A client learns late that its session has expired, and a killed one never does. Others know from when on it was gone. */
function withEnd(ephemeral: Ephemeral, goneMs: number): Ephemeral {
  const isOpen = ephemeral.end === undefined || ephemeral.end === 'unseen';
  const isEarlier = isOpen ? goneMs < Infinity : ephemeral.end === 'expired' && goneMs < ephemeral.toMs!;
  return isEarlier ? { ...ephemeral, toMs: goneMs, end: 'expired' } : ephemeral;
}

/** @returns when somebody got the lock who was behind the one that did not release it. */
function nextHolders(all: readonly Ephemeral[]): Map<Ephemeral, number> {
  const next = new Map<Ephemeral, number>();
  let firstMs = Infinity;
  for (const ephemeral of all.filter(({ kind }) => kind === 'exclusive').sort((a, b) => b.token - a.token)) {
    if (ephemeral.end !== 'released') next.set(ephemeral, firstMs);
    firstMs = Math.min(firstMs, ephemeral.heldFromMs ?? Infinity);
  }
  return next;
}
