import type { FlightKind, StageFlight, StageWire } from '../stage.ts';
import { instantOf } from '../track.ts';
import type { Feed } from '../../../trace/feed.ts';
import { numberOf, operationOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, Typed } from '../../../trace/record.ts';
import { pingXid } from '../../../zk/messages.ts';
import { type Cast, membersOf } from './cast.ts';
import { openList } from './open-tracks.ts';
import { boxFinder, type BoxRole } from './roles.ts';

/** By a message's type, or by the operation that it asks of ZooKeeper. The others go by that name. */
const labels: Readonly<Record<string, string>> = {
  answered: 'answer',
  found: 'copy',
  write: 'save',
  written: 'ok',
  apply: 'write',
  perform: 'write',
  store: 'write',
  applied: 'OK',
  performed: 'OK',
  stored: 'OK',
  reply: 'ok',
  connected: 'accepted',
  notification: 'news',
  create2: 'create',
  getChildren: 'list',
  getChildren2: 'list',
  getData: 'read',
};

/** @returns the messages that cross the stage's wires, in the order of their sending. */
export function flightsOf(
  feed: Feed,
  cast: Cast,
  roles: readonly BoxRole[],
  wires: readonly StageWire[],
): StageFlight[] {
  const flights = openList<StageFlight>(feed);
  const boxOf = boxFinder(roles);
  const underWay = new Map<number | null, StageFlight>();
  /** The latest message of each call that hasn't come back. */
  const calls = new Map<string | undefined, StageFlight>();
  const onTrial = trialsOf(feed, cast);

  feed.records('send').forEach((record) => {
    const [sender, receiver] = [boxOf(record.actor)?.id ?? '', boxOf(record.to)?.id ?? ''];
    const wire = wires.findIndex(
      ({ between, server }) =>
        between.includes(sender) &&
        between.includes(receiver) &&
        (server === undefined || [record.actor, record.to].includes(`server-${server}`)),
    );
    if (wire < 0 || sender === receiver) return;
    const flight = flightOf(record, wire, wires[wire]!.between[1] === sender, cast.latencyMs?.[1] ?? 0);
    if ('lines' in record.message) flight.isPage = true;
    if (cast.omits?.includes('recipe') && [sender, receiver].includes('zookeeper')) hideRecipe(flight, record.message);
    const hasNoDial = cast.omits?.includes('sessions') ?? cast.scene?.sessions?.includes(flight.caller) === false;
    if (hasNoDial && flight.kind === 'heartbeat') return;
    if (flight.kind === 'call' && onTrial.has(flight.caller)) Object.assign(flight, { kind: 'trial', label: 'trial' });
    if (flight.isReply) flight.abandonedMs = calls.get(flight.call)?.abandonedMs;
    if (flight.call !== undefined) calls.set(flight.call, flight);
    underWay.set(record.seq, flight);
    flights.push(flight);
  });
  for (const kind of ['arrive', 'lost'] as const)
    feed.records(kind).forEach((record) => {
      const flight = underWay.get(record.cause);
      if (!flight) return;
      flight.to = instantOf(record);
      if (kind === 'lost') flight.isLost = true;
      underWay.delete(record.cause);
      if (flight.isReply || kind === 'lost') calls.delete(flight.call);
    });
  feed.records('step').forEach(({ event, atMs }) => {
    const flight = event.type === 'cancel' ? calls.get(textOf(event, 'call')) : undefined;
    if (flight) flight.abandonedMs ??= atMs;
  });
  return flights;
}

const lockCalls: Readonly<Record<string, string>> = { create2: 'acquire', delete: 'release' };

/** Seen from outside, a lock is acquired and released. Its other messages only keep the session alive, as heartbeats do. */
function hideRecipe(flight: StageFlight, message: Typed): void {
  const label = message.type === 'request' ? lockCalls[operationOf(message)] : undefined;
  if (label !== undefined) flight.label = label;
  else if (flight.kind !== 'error') Object.assign(flight, { kind: 'heartbeat', label: 'heartbeat' });
}

/** @returns the participants whose breaker is half-open now. */
function trialsOf(feed: Feed, cast: Cast): ReadonlySet<string> {
  const onTrial = new Set<string>();
  for (const { address, steps } of membersOf(feed, cast).filter(({ machine }) => machine === 'breaker'))
    steps.forEach(({ to }) => onTrial[to.startsWith('halfOpen') ? 'add' : 'delete'](participantOf(address)));
  return onTrial;
}

function flightOf(record: SendRecord, wire: number, isReply: boolean, forMs: number): StageFlight {
  const [kind, label] = meaningOf(record.message, isReply);
  const caller = participantOf(isReply ? record.to : record.actor);
  return { from: instantOf(record), forMs, wire, isReply, kind, label, caller, call: textOf(record.message, 'call') };
}

function meaningOf(message: Typed, isReply: boolean): [FlightKind, label: string] {
  const { type } = message;
  if (numberOf(message, 'xid') === pingXid) return ['heartbeat', isReply ? 'ok' : 'heartbeat'];
  if (type === 'connected' && message['timeoutMs'] === 0) return ['error', 'expired'];
  if (type === 'refused' || type === 'throttled') return ['error', 'call' in message ? 'error' : 'refused'];
  const name = type === 'request' ? operationOf(message) : type;
  return [type === 'write' ? 'write' : isReply ? 'answer' : 'call', labels[name] ?? name];
}
