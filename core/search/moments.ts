import { messageNames } from '../trace/message-names.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { FaultRecord, SendRecord, TraceRecord } from '../trace/record.ts';
import { exact, type TroubleKind, type Trouble } from './candidates.ts';

/** Where in a run a fault can begin: all of it but for how long it lasts. */
export interface InjectionPoint extends Omit<Trouble, 'lastsMs'> {
  /** Only a heartbeat. */
  isIdle: boolean;
}

interface Limits {
  /** Nothing begins earlier. */
  sinceMs?: number;
  /** So many moments for each kind and participant. */
  each: number;
  /** Actors that no fault hits. */
  spares: readonly string[];
}

/**
 * A fault that begins while nobody does anything might as well begin later and be shorter: what counts is what it comes just before.
 * So there are as many moments as the run has instants at which somebody does, hears or sends something.
 */
export function momentsIn(records: readonly TraceRecord[], { sinceMs = 0, each, spares }: Limits): InjectionPoint[] {
  const found = new Map<string, InjectionPoint[]>();
  const typical = typicalIn(records);
  const servers = [...new Set(records.flatMap((record) => (record.kind === 'session' ? [record.actor] : [])))].sort();
  const isStruck = (who: string) => typical.has(who) && !spares.includes(who);
  const nameOf = messageNames();

  function add(
    kind: TroubleKind,
    targets: readonly string[],
    fromMs: number,
    isIdle: boolean,
    more?: Pick<InjectionPoint, 'message' | 'first'>,
  ) {
    const key = [kind, ...targets, more?.first].join();
    const list = found.get(key) ?? [];
    found.set(key, list);
    const last = list.at(-1);
    // At one instant a process does several things, and a fault comes before all of them; but each message is one of its own.
    if (more?.message === undefined && last?.fromMs === fromMs) last.isIdle &&= isIdle;
    else list.push({ kind, targets, fromMs, isIdle, ...more });
  }

  function addProcess(who: string, atMs: number, isIdle: boolean): void {
    if (servers.includes(who)) add('frozen', [who], atMs, isIdle);
    else for (const first of ['timers', 'news'] as const) add('frozen', [who], atMs, isIdle, { first });
    add('restarted', [who], atMs, isIdle);
    // A restart can't be as short as one likes, so it matters what comes before it, too.
    add('restarted', [who], exact(atMs + 0.001), isIdle);
  }

  function addMessage(sent: SendRecord, from: string, to: string, isIdle: boolean): void {
    const message = nameOf(sent);
    if (sent.atMs < sinceMs || from === to || !isStruck(from) || spares.includes(to)) return;
    add('lost', [from, to], sent.atMs, isIdle, { message });
    add('late', [from, to], sent.atMs, isIdle, { message });
    add('cut', cutOff(from, to, servers), sent.atMs, isIdle);
  }

  /** A frozen process does nothing that another fault could precede, but its freeze could last longer. */
  function addStricken({ atMs, change, fault }: FaultRecord): void {
    const { process: who, fromMs, toMs } = fault;
    if (change === 'begins' && fromMs !== toMs && typeof who === 'string' && isStruck(who))
      addProcess(who, atMs, false);
  }

  for (const record of records) {
    const who = participantOf(record.actor);
    const isIdle = isHeartbeat(record, records);
    if (record.kind === 'send') addMessage(record, who, participantOf(record.to), isIdle);
    else if (record.kind === 'fault') addStricken(record);
    else if (record.atMs > 0 && record.atMs >= sinceMs && isStruck(who) && acts(record, servers))
      addProcess(who, record.atMs, isIdle);
  }
  return [...found.values()].flatMap((list) => thinned(list, each));
}

/** @returns when an actor's process does or hears something: the moments that its freeze can come just before. */
export function instantsOf(process: string, records: readonly TraceRecord[]): number[] {
  return records
    .filter((record) => acts(record, []) && participantOf(record.actor) === process)
    .map(({ atMs }) => atMs);
}

function acts({ kind, actor }: TraceRecord, servers: readonly string[]): boolean {
  return kind === 'step' || (kind === 'arrive' && servers.includes(actor));
}

/** A client that can't reach one server tries the next, so a client is cut off from all servers, and a server from its peers. */
function cutOff(from: string, to: string, servers: readonly string[]): string[] {
  const [one, other] = servers.includes(from) && !servers.includes(to) ? [to, from] : [from, to];
  if (!servers.includes(other)) return [one, other].sort();
  return [one, ...servers.filter((server) => server !== one)];
}

/** Of many alike, such as `worker-1` to `worker-60`, the first two and the last stand for all. */
function typicalIn(records: readonly TraceRecord[]): Set<string> {
  const names = new Set<string>();
  for (const { kind, actor } of records) if (kind === 'step' || kind === 'arrive') names.add(participantOf(actor));
  const roles = new Map<string, string[]>();
  for (const name of names) {
    const role = name.startsWith('server-') ? name : name.replace(/\d+$/, '');
    roles.set(role, [...(roles.get(role) ?? []), name]);
  }
  return new Set([...roles.values()].flatMap((alike) => [...alike.slice(0, 2), ...alike.slice(-1)]));
}

/** Pings and their answers, and what goes on in a session that is only kept alive. */
function isHeartbeat(record: TraceRecord, records: readonly TraceRecord[]): boolean {
  if (record.kind === 'send') return isPing(record.message);
  if (record.kind === 'arrive') {
    const sent = records[record.cause ?? -1];
    return sent?.kind === 'send' && isPing(sent.message);
  }
  return record.kind === 'step' && (record.event.type.includes('pingInterval') || isPing(record.event['message']));
}

function isPing(message: unknown): boolean {
  const { request, body } = (message ?? {}) as { request?: { op?: string }; body?: { op?: string } };
  return request?.op === 'ping' || body?.op === 'ping';
}

/** Where there are too many, heartbeats go first; of the rest some are kept, evenly. */
function thinned(list: readonly InjectionPoint[], most: number): InjectionPoint[] {
  if (list.length <= most) return [...list];
  const busy = list.filter(({ isIdle }) => !isIdle);
  const idle = list.filter(({ isIdle }) => isIdle);
  const kept = [...evenly(busy, most), ...evenly(idle, Math.max(0, most - busy.length))];
  return kept.sort((a, b) => a.fromMs - b.fromMs);
}

function evenly<T>(list: readonly T[], most: number): T[] {
  if (list.length <= most) return [...list];
  return Array.from({ length: most }, (_, at) => list[Math.floor((at * list.length) / most)]!);
}
