import { noSession, type Op, type ServerMessage } from '../../zk/messages.ts';

/** What the four-letter words report about a connection. */
export interface ConnectionStats {
  /** `127.0.0.1:40312` */
  readonly peer: string;
  readonly sinceMs: number;
  readonly traffic: TrafficCounters;
  readonly unreadBytes: number;
  /** Absent until the server has granted a session. */
  session?: { id: string; timeoutMs: number };
  last?: { op: Op; xid: number; zxid: number; atMs: number };
}

/** Counts one connection's traffic, and adds it to the server's `total`. */
export function statsRecorder(peer: string, nowMs: () => number, unreadBytes: () => number, total: TrafficCounters) {
  const own = traffic();
  const counters = [own, total];
  /** In order of arrival, which is also the order of the replies. */
  const waiting: { op: Op; atMs: number }[] = [];
  const stats: ConnectionStats = {
    peer,
    sinceMs: nowMs(),
    traffic: own,
    get unreadBytes() {
      return unreadBytes();
    },
  };

  function answered(xid: number, zxid: number): void {
    const request = waiting.shift();
    if (!request) return;
    const atMs = nowMs();
    stats.last = { op: request.op, xid, zxid, atMs };
    for (const counter of counters) {
      counter.outstanding--;
      countLatency(counter, atMs - request.atMs);
    }
  }

  return {
    stats,
    received(bytes: number): void {
      for (const counter of counters) {
        counter.received++;
        counter.bytesReceived += bytes;
      }
    },
    requested(op: Op): void {
      waiting.push({ op, atMs: nowMs() });
      for (const counter of counters) counter.outstanding++;
    },
    sent(message: ServerMessage | 'word', bytes: number): void {
      for (const counter of counters) {
        counter.sent++;
        if (message !== 'word') countAnswer(counter, bytes);
      }
      if (message === 'word') return;
      if (message.type === 'reply') answered(message.xid, message.zxid);
      if (message.type === 'connected' && message.sessionId !== noSession)
        stats.session = { id: message.sessionId, timeoutMs: message.timeoutMs };
    },
    isWaiting: () => waiting.length > 0,
    /** The outstanding requests will never be answered. */
    closed(): void {
      for (const counter of counters) counter.outstanding -= waiting.length;
      waiting.length = 0;
    },
  };
}

/**
 * The traffic of a connection or a server, counted as ZooKeeper does: a frame is a packet, and a request's latency is
 * the time from its arrival to its reply, in whole milliseconds.
 *
 * Source: `ServerStats`, `ServerCnxn` and `AvgMinMaxCounter` of Apache ZooKeeper 3.8.
 */
export interface TrafficCounters {
  received: number;
  sent: number;
  bytesReceived: number;
  /** Requests taken and not answered yet. */
  outstanding: number;
  latency: { lastMs: number; minMs: number; maxMs: number; totalMs: number; count: number };
  /** Response sizes; -1 before the first. */
  answerBytes: { last: number; min: number; max: number };
}

export function traffic(): TrafficCounters {
  return { outstanding: 0, ...zeroCounters() };
}

/** For `srst` and `crst`. Outstanding requests stay counted. */
export function reset(counted: TrafficCounters): void {
  Object.assign(counted, zeroCounters());
}

function zeroCounters(): Omit<TrafficCounters, 'outstanding'> {
  return {
    received: 0,
    sent: 0,
    bytesReceived: 0,
    latency: { lastMs: 0, minMs: 0, maxMs: 0, totalMs: 0, count: 0 },
    answerBytes: { last: -1, min: -1, max: -1 },
  };
}

function countLatency({ latency }: TrafficCounters, tookMs: number): void {
  const ms = Math.round(tookMs);
  latency.minMs = latency.count === 0 ? ms : Math.min(latency.minMs, ms);
  latency.maxMs = Math.max(latency.maxMs, ms);
  latency.lastMs = ms;
  latency.totalMs += ms;
  latency.count++;
}

function countAnswer({ answerBytes }: TrafficCounters, bytes: number): void {
  answerBytes.last = bytes;
  answerBytes.min = answerBytes.min === -1 ? bytes : Math.min(answerBytes.min, bytes);
  answerBytes.max = Math.max(answerBytes.max, bytes);
}

/** Formatted like Java: up to four decimals, and always at least one. */
export function averageMs({ latency: { totalMs, count } }: TrafficCounters): string {
  const average = count === 0 ? 0 : Math.round((totalMs / count) * 10_000) / 10_000;
  return Number.isInteger(average) ? average.toFixed(1) : String(average);
}
