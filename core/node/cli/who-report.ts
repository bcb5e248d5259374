import { formatDuration } from '../../text/duration.ts';
import type { Ephemeral } from '../../incident/ephemeral.ts';
import { capital, type NameOf, namesFromData, clientNamer } from '../../incident/names.ts';
import { waitingIn } from '../../incident/calm-sentence.ts';
import { baseName } from '../../zk/paths.ts';
import { decodeUtf8Loosely } from '../../zk/utf8.ts';
import type { Connection, Sight } from '../incident/look.ts';

interface Known {
  /** By session; empty if no server tells. */
  connections: ReadonlyMap<string, Connection>;
  /** Whether clients are called by what their znodes hold. */
  data: boolean;
  json: boolean;
}

/** @returns who holds and who waits, for people or as one line of JSON. */
export function whoReport(path: string, sight: Sight, { connections, data, json }: Known): string {
  const all = sight.incident?.line.ephemerals ?? [];
  const nameOf = clientNamer(all, data ? namesFromData(all, decodeUtf8Loosely) : new Map());
  const holders = all.filter(({ heldFromMs }) => heldFromMs !== undefined);
  const waiting = waitingIn(all).sort((a, b) => a.number - b.number);
  const { heldSinceMs, stat } = sight;
  if (json) {
    const facts = (ephemeral: Ephemeral) => factsOf(ephemeral, nameOf, connections.get(ephemeral.session), heldSinceMs);
    const exists = stat !== undefined;
    return JSON.stringify({ path, exists, holders: holders.map(facts), waiting: waiting.map(facts) });
  }
  if (holders.length === 0) return nobody(path, sight);
  // The znode itself is what somebody has, or else there is a list in it.
  const isList = sight.incident?.purpose === 'list' && holders.some(({ path: at }) => at !== path);
  const rows = [
    ...holders.map((holder) => [
      isList ? baseName(holder.path) : 'holds',
      ...cellsOf(holder, nameOf, connections, heldSinceMs),
    ]),
    ...waiting.map((ephemeral) => ['waits', ...cellsOf(ephemeral, nameOf, connections, heldSinceMs)]),
  ];
  const lines = [
    isList ? `Registered at ${path}: ${holders.length}.` : summary(path, holders, waiting, nameOf),
    ...columns(rows),
  ];
  if (connections.size === 0)
    lines.push('Addresses and session timeouts are unknown: the server does not allow the four-letter word cons.');
  return lines.join('\n');
}

/** Nobody reads a longer list. */
const mostNames = 8;

/** A lock that is free and one that is not there look the same from afar, and somebody may start a second job because of it. */
function nobody(path: string, { stat, nearest, below }: Sight): string {
  if (!stat) {
    if (nearest?.path === '') return `There is no ${path}, and the root that HOST/CHROOT names is not there, either.`;
    const { path: above, names } = nearest!;
    const others = names.length > 0 ? ` ${above} has: ${listed(names)}.` : '';
    return (
      `There is no ${path}. It may be a lock that nobody has used yet, a container that ZooKeeper has deleted because it was empty, ` +
      `or a typing error.${others}`
    );
  }
  if (below.length > 0) return `Nobody holds ${path} itself, but somebody is at ${listed(below)}.`;
  const persistent =
    stat.dataLength > 0 && stat.cversion === 0
      ? ` The znode is persistent and holds data, changed at ${timeText(stat.mtimeMs)}: if that is the lock, as with ShedLock, only the data says who has it.`
      : '';
  return `Nobody holds ${path}: it is there, and nobody is in line.${persistent}`;
}

function listed(texts: readonly string[]): string {
  const more = texts.length > mostNames ? ` and ${texts.length - mostNames} more` : '';
  return `${texts.slice(0, mostNames).join(', ')}${more}`;
}

function summary(
  path: string,
  holders: readonly Ephemeral[],
  { length }: readonly Ephemeral[],
  nameOf: NameOf,
): string {
  const who = holders.length === 1 ? `${capital(nameOf(holders[0]!.session))} holds` : `${holders.length} hold`;
  return `${who} ${path}; ${length === 0 ? 'nobody waits' : length === 1 ? '1 waits' : `${length} wait`}.`;
}

function timeText(atMs: number): string {
  return `${new Date(atMs).toISOString().slice(0, 19)}Z`;
}

function factsOf(
  { session, token, fromMs, path, heldFromMs }: Ephemeral,
  nameOf: NameOf,
  connection: Connection | undefined,
  heldSinceMs: Sight['heldSinceMs'],
) {
  const since = heldFromMs === undefined ? undefined : heldSinceMs.get(session);
  return {
    name: nameOf(session),
    session,
    inLineSince: new Date(fromMs).toISOString(),
    // Null: it doesn't hold, or its znode doesn't tell.
    heldSince: since === undefined ? null : new Date(since).toISOString(),
    token,
    sessionTimeoutMs: connection?.timeoutMs ?? null,
    address: connection?.address ?? null,
    silentMs: connection?.silentMs ?? null,
    znode: path,
  };
}

function cellsOf(
  ephemeral: Ephemeral,
  nameOf: NameOf,
  connections: Known['connections'],
  heldSinceMs: Sight['heldSinceMs'],
): string[] {
  const connection = connections.get(ephemeral.session);
  const isSure = ephemeral.heldFromMs === undefined || heldSinceMs.has(ephemeral.session);
  const cells = [
    nameOf(ephemeral.session),
    `${isSure ? 'since' : 'in line since'} ${timeText(ephemeral.fromMs)}`,
    `token ${ephemeral.token}`,
    `session ${ephemeral.session}`,
  ];
  if (connection) {
    const { address, timeoutMs, silentMs } = connection;
    cells.push(`timeout ${formatDuration(timeoutMs)}`, address, `last heard from ${formatDuration(silentMs)} ago`);
  } else if (connections.size > 0) cells.push('not connected to the servers given');
  return cells;
}

function columns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
