/**
 * Adds the server's side to the clients' trace, so that a recording is drawn and judged like a simulation.
 *
 *   arrivals, heartbeats       the server's log; a request that it lacks was lost with its connection
 *   sessions, expiries, znodes the transaction log; a znode's data is from the request that wrote it
 *   replies, watches           what the clients received
 */
import { sessionsOf } from '../../../core/analysis/facts/sessions.ts';
import { znodeRecord } from '../../../core/simulator/sim/replica/znode-record.ts';
import type { RecordBody } from '../../../core/simulator/sim/server/outbox.ts';
import { fieldOf, numberOf, operationOf, textOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { ArriveRecord, Trace, TraceRecord } from '../../../core/trace/record.ts';
import type { Transaction } from '../../../core/zk/disk/transaction.ts';
import { noSession } from '../../../core/zk/messages.ts';
import { parentOf } from '../../../core/zk/paths.ts';
import type { Capture } from './capture.ts';
import { type ClientConnection, clockSlackMs, type LoggedExchange, loggedExchanges } from './exchanges.ts';
import { logLinesOf, requestsIn } from './server-log.ts';

/** What a server did at one instant. The first record causes the rest. */
interface ServerTurn {
  server: string;
  atMs: number;
  request?: TraceRecord;
  records: RecordBody[];
  /** The messages that it caused, each with the server that its client was connected to. */
  deliveries: { server: string; arrival: ArriveRecord }[];
}

/** The resolution of a trace's clock. */
const tickMs = 0.001;

/** @returns the trace, and the time on the server's clock at which it starts. */
export function withServerSide({ trace, logs, transactions, leader }: Capture): { trace: Trace; originMs: number } {
  const lines = logLinesOf(logs);
  const { exchanges, originMs } = loggedExchanges(trace, requestsIn(lines));
  const turns = exchanges.flatMap((exchange): ServerTurn[] => {
    const { connection, sent, reply, logged } = exchange;
    const { server } = connection;
    const turn = { server, request: sent, deliveries: reply ? [{ server, arrival: reply }] : [] };
    if (logged) {
      const atMs = logged.wallMs - originMs;
      const expiresMs = Math.round(atMs + sessionsOf(trace).leaseMs.get(participantOf(sent.actor))!);
      return [{ ...turn, atMs, records: handling(exchange, expiresMs, transactions) }];
    }
    if (!connection.closed) return [];
    return [{ ...turn, atMs: connection.closed.atMs, records: [{ kind: 'lost', why: 'closed' }] }];
  });
  for (const { server, session, wallMs, message } of lines) {
    if (!message.startsWith('Expiring session') || !sessionsOf(trace).owners.has(session)) continue;
    const expiry = transactions.find((own) => own.session === session && own.changes[0]?.type === 'sessionClosed')!;
    turns.push({ server, atMs: wallMs - originMs, records: changesIn(expiry, transactions), deliveries: [] });
  }
  if (logs.length > 1) turns.push(...logs.map((_, index) => roleOf(index + 1, leader)));
  turns.sort((a, b) => a.atMs - b.atMs);
  for (const connection of new Set(exchanges.map((exchange) => exchange.connection))) fireWatches(connection, turns);
  const records = interleaved(trace.records, turns.map(inCausalOrder));
  return { trace: { header: { ...trace.header, vantage: 'omniscient' }, records }, originMs };
}

function roleOf(id: number, leader: number): ServerTurn {
  const role =
    id === leader ? ({ change: 'leading' } as const) : ({ change: 'following', server: `server-${leader}` } as const);
  return { server: `server-${id}`, atMs: 0, records: [{ kind: 'ensemble', ...role }], deliveries: [] };
}

/** @param expiresMs when the session's timeout would run out. The server notices at its next tick. */
function handling(exchange: LoggedExchange, expiresMs: number, transactions: readonly Transaction[]): RecordBody[] {
  const { connection, sent, reply, logged } = exchange;
  const { session } = connection;
  const records: RecordBody[] = [{ kind: 'arrive', from: sent.actor }];
  if (sent.message.type === 'connect') {
    if (!reply) return records;
    if (reply.message!['timeoutMs'] === 0) return [...records, { kind: 'session', change: 'refused', session }];
    const change = sent.message['sessionId'] === noSession ? 'opened' : 'resumed';
    return [...records, { kind: 'session', change, session, expiresMs }];
  }
  records.push({ kind: 'session', change: 'touched', session, expiresMs });
  const { request } = sent.message;
  const path = textOf(request, 'path') ?? '';
  const data = textOf(request, 'data') ?? '';
  const isSuccess = reply?.message!['error'] === null;
  const transaction = transactions.find(({ zxid }) => zxid === logged!.zxid);
  if (transaction) records.push(...changesIn(transaction, transactions, data));
  if (transaction && isSuccess && operationOf(sent.message) === 'setData') {
    const version = numberOf(fieldOf(reply.message!['body'], 'stat'), 'version')!;
    const owner = ownerOf(path, transaction.zxid, transactions);
    records.push(znodeRecord({ change: 'changed', path, owner, content: { data, version } }, transaction.zxid));
  }
  if (fieldOf(request, 'watch') === true && (isSuccess || operationOf(sent.message) === 'exists'))
    records.push({ kind: 'watch', change: 'set', path, session });
  return records;
}

function changesIn(transaction: Transaction, all: readonly Transaction[], data = ''): RecordBody[] {
  const { zxid, session, byServer, changes } = transaction;
  const znode = (path: string) => ({ path, owner: ownerOf(path, zxid, all) });
  const deletion = (path: string) => znodeRecord({ change: 'deleted', ...znode(path) }, zxid);
  return changes.flatMap((change): RecordBody[] => {
    if (change.type === 'sessionOpened') return [];
    if (change.type === 'deleted') return [deletion(change.path)];
    if (change.type === 'created')
      return [znodeRecord({ change: 'created', ...znode(change.path), content: { data, version: 0 } }, zxid)];
    if (!change.paths) throw new Error('recording needs ZooKeeper 3.6 or newer, which logs the znodes of a session');
    return [{ kind: 'session', change: byServer ? 'expired' : 'closed', session }, ...change.paths.map(deletion)];
  });
}

function ownerOf(path: string, zxid: number, transactions: readonly Transaction[]): string {
  for (const { session, changes } of transactions.filter((earlier) => earlier.zxid <= zxid).reverse())
    for (const change of changes)
      if (change.type === 'created' && change.path === path) return change.isEphemeral ? session : noSession;
  return noSession;
}

const changeByEvent = { NodeCreated: 'created', NodeDeleted: 'deleted', NodeDataChanged: 'changed' };

/** Adds each notification to the latest change that it can be about. */
function fireWatches({ server, session, notifications }: ClientConnection, turns: readonly ServerTurn[]): void {
  for (const arrival of notifications) {
    const path = textOf(arrival.message, 'path')!;
    const change = textOf(changeByEvent, textOf(arrival.message, 'event')!);
    const fires = (record: RecordBody) =>
      record.kind === 'znode' &&
      (change ? record.path === path && record.change === change : parentOf(record.path) === path);
    const turn = turns.findLast(({ atMs, records }) => atMs <= arrival.atMs + clockSlackMs && records.some(fires));
    if (!turn) throw new Error(`no transaction explains the notification in record ${arrival.seq}`);
    turn.records.push({ kind: 'watch', change: 'fired', path, session });
    turn.deliveries.unshift({ server, arrival });
  }
}

/** The log's clock is coarser than the trace's, and could put a turn before its request or after its reply. */
function inCausalOrder(turn: ServerTurn): ServerTurn {
  const earliestMs = (turn.request?.atMs ?? 0) + tickMs;
  const atMs = Math.min(Math.max(turn.atMs, earliestMs), ...turn.deliveries.map(({ arrival }) => arrival.atMs));
  return { ...turn, atMs: Math.round(atMs * 1000) / 1000 };
}

/** Turns after the trace's end are left out. */
function interleaved(clientRecords: readonly TraceRecord[], turns: readonly ServerTurn[]): TraceRecord[] {
  const records: TraceRecord[] = [];
  const due = turns.toSorted((a, b) => a.atMs - b.atMs);
  const renumbered = new Map<number | null | undefined, number>();
  const sends = new Map<TraceRecord, TraceRecord>();
  const receivers = new Map(turns.map(({ request, server }) => [request, server]));

  function add(atMs: number, actor: string, cause: number | undefined, { kind, ...fields }: RecordBody): TraceRecord {
    records.push({ seq: records.length, atMs, actor, kind, cause: cause ?? null, ...fields } as TraceRecord);
    return records.at(-1)!;
  }

  function addTurn({ server, atMs, request, records: [first, ...rest], deliveries }: ServerTurn): void {
    const { seq } = add(atMs, server, renumbered.get(request?.seq), first!);
    for (const record of rest) add(atMs, server, seq, record);
    for (const { server: sender, arrival } of deliveries)
      sends.set(arrival, add(atMs, sender, seq, { kind: 'send', to: arrival.actor, message: arrival.message! }));
  }

  for (const record of clientRecords) {
    while (due[0] && due[0].atMs <= record.atMs) addTurn(due.shift()!);
    const { seq, atMs, actor, cause, ...body } = record;
    const send = sends.get(record);
    const to = receivers.get(record);
    renumbered.set(seq, records.length);
    if (send) add(atMs, actor, send.seq, { kind: 'arrive', from: send.actor });
    else add(atMs, actor, renumbered.get(cause), { ...body, ...(to && { to }) });
  }
  return records;
}
