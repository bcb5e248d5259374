import { baseName, parentOf } from '../../core/zk/paths.ts';
import { permits, services, type Entry, type Line } from './entry.ts';

export interface Violation {
  atMs: number;
  who: string;
  /** The path of the lock, election, semaphore or list. */
  line?: string;
  says: string;
}

/**
 * Looks for broken promises in the merged log of a run.
 *
 * Only what ZooKeeper can promise counts. That two clients believe they hold a lock is no violation: one that was stopped cannot
 * know that its session has expired. That the resource behind the lock takes a write of an earlier holder after one of a later
 * holder is one, and so is a client that takes the lock before its turn.
 *
 * @param log in order; of entries with the same time, what the servers committed comes first.
 */
export function judge(log: readonly Entry[]): Violation[] {
  const checks = [
    ...[takenInTurn, writesInOrder, certainInTime, toldOfRemoval],
    ...[nothingLeftBehind, everyoneGoesOn, everyoneListed, endedWell],
  ];
  return checks.flatMap((check) => check(log)).sort((a, b) => a.atMs - b.atMs);
}

/** A holder was among the first of its line. So nobody gets past one who came earlier, and there are never too many. */
function takenInTurn(log: readonly Entry[]): Violation[] {
  const readers = new Set(
    log.flatMap((entry) => (entry.is === 'created' && entry.path.includes('__rlock__') ? entry.token : [])),
  );
  const waiting = new Map<string, number[]>();
  const hadTurn = new Set<number>();
  const found: Violation[] = [];
  for (const entry of log) {
    if (entry.is === 'created' || entry.is === 'deleted') {
      const line = parentOf(entry.path)!;
      const others = (waiting.get(line) ?? []).filter((token) => token !== entry.token);
      const tokens = entry.is === 'created' ? [...others, entry.token] : others;
      waiting.set(line, tokens);
      const firstWriter = tokens.findIndex((token) => !readers.has(token));
      const first = Math.max(permits[line as Line], firstWriter < 0 ? tokens.length : firstWriter);
      for (const token of tokens.slice(0, first)) hadTurn.add(token);
    } else if (entry.is === 'holds' && !hadTurn.has(entry.token)) {
      const { atMs, who, line, token } = entry;
      const before = (waiting.get(line) ?? []).filter((other) => other < token).length;
      found.push({ atMs, who, line, says: `${who} takes ${line} with token ${token}, and ${before} are before it` });
    }
  }
  return found;
}

/** Mutual exclusion, as far as it can be had: by fencing token. Holders of a semaphore overlap, so it has no such order. */
export function writesInOrder(log: readonly Entry[]): Violation[] {
  const latest = new Map<Line, { who: string; token: number }>();
  const found: Violation[] = [];
  for (const entry of log) {
    if (entry.is !== 'writes' || !entry.taken) continue;
    const { atMs, who, line, token } = entry;
    const last = latest.get(line);
    if (!last || token >= last.token) latest.set(line, { who, token });
    else {
      const says = `the resource of ${line} takes a write of ${who} (token ${token}) after one of ${last.who} (token ${last.token})`;
      found.push({ atMs, who, line, says });
    }
  }
  return found;
}

/** A client that sends probes doubts before its session expires, whatever happens to it or between the servers. */
function certainInTime(log: readonly Entry[]): Violation[] {
  const expiredMs = new Map<number, number>();
  const found: Violation[] = [];
  for (const entry of log) {
    if (entry.is === 'deleted' && entry.how === 'sessionExpired') expiredMs.set(entry.token, entry.atMs);
    if (entry.is !== 'certain' || !expiredMs.has(entry.token)) continue;
    const { atMs, who, line, token } = entry;
    const sinceMs = atMs - expiredMs.get(token)!;
    // Within one millisecond, the order is unknown.
    if (sinceMs === 0) continue;
    const says = `${who} is certain of ${line} ${sinceMs} ms after its session has expired`;
    found.push({ atMs, who, line, says });
  }
  return found;
}

/**
 * A client that has had an answer since an operator deleted its znode knows of that; another may hold meanwhile. Only our
 * clients say that they have asked: those of kazoo and Curator are never told, and go on until they let go.
 */
function toldOfRemoval(log: readonly Entry[]): Violation[] {
  const removedMs = new Map<number, number>();
  const found: Violation[] = [];
  for (const entry of log) {
    if (entry.is === 'removed') removedMs.set(entry.token, entry.atMs);
    if (entry.is !== 'stillHolds') continue;
    const { atMs, who, line, token } = entry;
    const sinceMs = atMs - (removedMs.get(token) ?? Infinity);
    if (sinceMs <= 0) continue;
    found.push({
      atMs,
      who,
      line,
      says: `${who} asks ZooKeeper ${sinceMs} ms after its znode in ${line} was deleted, and still holds`,
    });
  }
  return found;
}

/** A client that closes its session in peace has let go of everything. What it forgot has kept others waiting. */
function nothingLeftBehind(log: readonly Entry[]): Violation[] {
  const owners = ownersIn(log);
  return log.flatMap((entry) => {
    if (entry.is !== 'deleted' || entry.how !== 'sessionClosed') return [];
    const line = parentOf(entry.path)!;
    if (!(line in permits)) return [];
    const who = owners.get(entry.token) ?? 'a client';
    return [{ atMs: entry.atMs, who, line, says: `${who} closes its session, and had forgotten ${entry.path}` }];
  });
}

/** Once there are no more faults, every client gets again whatever it asks for. */
function everyoneGoesOn(log: readonly Entry[]): Violation[] {
  const asking = new Map<string, { who: string; line: Line }>();
  const calm = log.findIndex(({ is }) => is === 'calm');
  if (calm < 0) return [];
  for (const entry of log) if (entry.is === 'asks') asking.set(`${entry.who} ${entry.line}`, entry);
  for (const entry of log.slice(calm)) if (entry.is === 'holds') asking.delete(`${entry.who} ${entry.line}`);
  return [...asking.values()].map(({ who, line }) => {
    const says = `${who} never gets ${line} again after the last fault`;
    return { atMs: log[calm]!.atMs, who, line, says };
  });
}

/** In the end every client is on the list once, by its present session. */
function everyoneListed(log: readonly Entry[]): Violation[] {
  const sessions = new Map<string, string>();
  const listed = new Map<string, string>();
  for (const entry of log) {
    if (entry.is === 'connected') sessions.set(entry.who, entry.session);
    if (entry.is === 'created' && parentOf(entry.path) === services) listed.set(baseName(entry.path), entry.session);
    if (entry.is === 'deleted' && parentOf(entry.path) === services) listed.delete(baseName(entry.path));
    if (entry.is !== 'finishing') continue;
    return [...sessions]
      .filter(([who, session]) => listed.get(who) !== session)
      .map(([who]) => {
        const says = listed.has(who) ? 'is registered by a session that it has no more' : 'is not registered';
        return { atMs: entry.atMs, who, line: services, says: `${who} ${says}` };
      });
  }
  return [];
}

/** No process crashes, hangs, or is kept alive by a timer or a socket when all is done. */
function endedWell(log: readonly Entry[]): Violation[] {
  return log.flatMap((entry) => {
    if ((entry.is !== 'lingers' && entry.is !== 'ended') || entry.why === undefined) return [];
    const { atMs, who, why } = entry;
    return [{ atMs, who, says: entry.is === 'ended' ? `${who} ${why}` : `${who} is done, but kept alive by ${why}` }];
  });
}

/** Whose znode a token stands for. */
function ownersIn(log: readonly Entry[]): Map<number, string> {
  const names = new Map(log.flatMap((entry) => (entry.is === 'connected' ? [[entry.session, entry.who]] : [])));
  return new Map(
    log.flatMap((entry) => {
      const name = entry.is === 'created' && names.get(entry.session);
      return name ? [[entry.token, name]] : [];
    }),
  );
}
