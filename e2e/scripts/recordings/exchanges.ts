/** Pairs each request in the clients' trace with its reply, and with its line in the server's log. */
import { killed } from '../../../core/analysis/facts/faults.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import type { ArriveRecord, SendRecord, Trace, TraceRecord } from '../../../core/trace/record.ts';
import type { LoggedRequest } from './server-log.ts';

export interface ClientConnection {
  server: string;
  session: string;
  /** Where its client saw it end. */
  closed?: TraceRecord;
  notifications: ArriveRecord[];
}

export interface LoggedExchange {
  connection: ClientConnection;
  sent: SendRecord;
  reply?: ArriveRecord;
  /** Absent if the server never processed it. */
  logged?: LoggedRequest;
}

/** The log has whole milliseconds, and the two clocks are aligned only as closely as the fastest reply. */
export const clockSlackMs = 10;

/** @returns the exchanges, and the time on the server's clock at which the trace starts. */
export function loggedExchanges(
  trace: Trace,
  requests: readonly LoggedRequest[],
): { exchanges: LoggedExchange[]; originMs: number } {
  const exchanges = exchangesIn(trace);
  const originMs = originOf(exchanges, requests);
  const unclaimed = new Set(requests);
  // Heartbeats all have one xid, so a lost one must not take the line of a later one.
  for (const exchange of exchanges.toSorted((a, b) => Number(!a.reply) - Number(!b.reply))) {
    const { sent, reply } = exchange;
    const logged = [...unclaimed].find(
      (request) => isFor(request, exchange) && request.wallMs - originMs >= sent.atMs - clockSlackMs,
    );
    if (!logged && reply) throw new Error(`record ${sent.seq} was answered, but is not in the server's log`);
    if (!logged) continue;
    exchange.logged = logged;
    unclaimed.delete(logged);
  }
  return { exchanges, originMs };
}

function xidOf({ message }: SendRecord | ArriveRecord): LoggedRequest['xid'] {
  return numberOf(message, 'xid') ?? 'connect';
}

function isFor({ server, session, xid }: LoggedRequest, { connection, sent }: LoggedExchange): boolean {
  return server === connection.server && session === connection.session && xid === xidOf(sent);
}

/** A request is logged before its reply arrives. The fastest reply gives the tightest bound. */
function originOf(exchanges: readonly LoggedExchange[], requests: readonly LoggedRequest[]): number {
  const unclaimed = new Set(requests);
  let originMs = -Infinity;
  for (const exchange of exchanges) {
    const earliest = exchange.reply && [...unclaimed].find((request) => isFor(request, exchange));
    if (!earliest) continue;
    unclaimed.delete(earliest);
    originMs = Math.max(originMs, earliest.wallMs - exchange.reply!.atMs);
  }
  return originMs;
}

function exchangesIn({ header, records }: Trace): LoggedExchange[] {
  const exchanges: LoggedExchange[] = [];
  const connections = new Map<string, ClientConnection>();
  for (const record of records) {
    const dead = killed(record);
    const connection = connections.get(dead ? `${dead}/session` : record.actor);
    if (connection && (dead || endsConnection(record))) connection.closed ??= record;
    const dial = record.kind === 'step' && record.effects.find(({ type }) => type === 'connect');
    if (dial) {
      const server = `server-${(numberOf(dial, 'server')! % (header.servers ?? 1)) + 1}`;
      connections.set(record.actor, { server, session: '', notifications: [] });
    }
    if (!connection || (record.kind !== 'send' && record.kind !== 'arrive')) continue;
    // A refusal has no timeout, and doesn't repeat the session's id.
    if (numberOf(record.message, 'timeoutMs')) connection.session = textOf(record.message, 'sessionId')!;
    if (record.kind === 'send') exchanges.push({ connection, sent: record });
    else if (record.message?.type === 'notification') connection.notifications.push(record);
    else {
      const open = exchanges.filter((exchange) => exchange.connection === connection && !exchange.reply);
      open.find(({ sent }) => xidOf(sent) === xidOf(record))!.reply = record;
    }
  }
  return exchanges;
}

function endsConnection(record: TraceRecord): boolean {
  if (record.kind !== 'step') return false;
  return record.event.type === 'disconnected' || record.effects.some(({ type }) => type === 'disconnect');
}
