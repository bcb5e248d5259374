/** Puts a selection in order, and numbers its records. */

import { participantOf } from '../participant-of.ts';
import type { TraceRecord } from '../record.ts';
import type { Addresses } from './addresses.ts';
import { restingStateOf, service, topStateOf, type Entry, type EntryBody } from './entry.ts';
import { participantAt } from './roster.ts';
import type { RecordedDisturbance, Selection } from './select.ts';
import type { HostPeriod } from './host-period.ts';

interface Moment {
  atMs: number;
  /** Orders the moments of one instant. */
  rank: number;
  write(): void;
}

const server = 'server-1';
/** A timer with a longer delay stands for one that never fires. */
const longestDelayMs = 1e12;

/** @param period the trace's time 0 and its end, on the host's clock. */
export function assemble(selection: Selection, addresses: Addresses, period: HostPeriod): TraceRecord[] {
  const writer = new RecordWriter(addresses, period.fromMs);
  const moments: Moment[] = [
    ...selection.entries.map((entry) => ({
      atMs: Math.max(entry.atMs, period.fromMs),
      rank: entry.id,
      write: () => writer.entry(entry, selection.lastSteps.has(entry)),
    })),
    ...selection.requests.map((entry) => ({ atMs: entry.atMs, rank: entry.id, write: () => writer.request(entry) })),
    ...selection.disturbances.flatMap((disturbance) => momentsOf(disturbance, period, writer)),
  ];
  for (const { write } of moments.sort((a, b) => a.atMs - b.atMs || a.rank - b.rank)) write();
  writer.add(period.toMs, 'run', { kind: 'end', why: 'time' });
  return writer.records;
}

/** A gap encloses the records at its ends. A freeze or a death lies between them. */
function momentsOf(disturbance: RecordedDisturbance, period: HostPeriod, writer: RecordWriter): Moment[] {
  const { actor } = disturbance;
  if (disturbance.toMs < period.fromMs) return [];
  const fromMs = Math.max(disturbance.fromMs, period.fromMs);
  const toMs = disturbance.toMs > period.toMs ? undefined : disturbance.toMs;
  const times = { fromMs: writer.since(fromMs), ...(toMs !== undefined && { toMs: writer.since(toMs) }) };
  const fault = { ...disturbance.fault, ...times };
  const [first, last] = [-1, Number.MAX_SAFE_INTEGER];
  const isGap = fault.type === 'gap';
  const begin = () => writer.add(fromMs, actor, { kind: 'fault', change: 'begins', fault });
  const begins = { atMs: fromMs, rank: isGap ? first : last, write: begin };
  if (toMs === undefined) return [begins];
  const end = () => {
    writer.add(toMs, actor, { kind: 'fault', change: 'ends', fault });
    if (fault.type === 'kill' || fault.type === 'exit') writer.restart(toMs, actor);
  };
  return [begins, { atMs: toMs, rank: isGap || toMs === fromMs ? last : first, write: end }];
}

class RecordWriter {
  readonly records: TraceRecord[] = [];
  readonly #addresses: Addresses;
  readonly #zeroMs: number;
  /** By the id of an entry. */
  readonly #seqs = new Map<number | undefined, number>();
  /** By address. */
  readonly #states = new Map<string, string>();
  readonly #endedSessions = new Set<string>();

  constructor(addresses: Addresses, zeroMs: number) {
    this.#addresses = addresses;
    this.#zeroMs = zeroMs;
  }

  since(hostMs: number): number {
    return Math.max(0, Math.round((hostMs - this.#zeroMs) * 1000) / 1000);
  }

  add(hostMs: number, actor: string, body: EntryBody, cause: number | null = null): number {
    const seq = this.records.length;
    this.records.push({ seq, atMs: this.since(hostMs), actor, cause, ...body });
    return seq;
  }

  entry(entry: Entry, isOnlyForState: boolean): void {
    const { id, atMs, place, isService, body } = entry;
    if (!place) return this.#znode(entry);
    const address = this.#addresses.byPlace.get(place)!;
    const cause = this.#seqs.get(entry.cause) ?? null;
    // An arrival says nothing without its send, which was trimmed.
    if (body.kind === 'arrive' && cause === null) return;
    if (body.kind === 'step') {
      if (isOnlyForState && body.to === 'idle' && (this.#states.get(address) ?? 'idle') === 'idle') return;
      this.#states.set(address, body.to);
    }
    const told = isService ? withOtherEnd(body, address) : this.#withDueTimes(body, atMs);
    this.#seqs.set(id, this.add(atMs, isService ? service : address, told, cause));
  }

  request({ atMs, place, body }: Entry): void {
    const lock = this.#addresses.byPlace.get(place!);
    const told = body.kind === 'send' && lock !== undefined ? { ...body, message: { ...body.message, lock } } : body;
    this.add(atMs, participantAt(place!), told);
  }

  /** A new process believes nothing that the old one did. */
  restart(hostMs: number, participant: string): void {
    for (const [address, state] of this.#states) {
      const to = restingStateOf(this.#addresses.cast[address]!.machine);
      if (participantOf(address) !== participant || topStateOf(state) === to) continue;
      this.add(hostMs, address, { kind: 'step', event: { type: 'restart' }, from: null, to, effects: [] });
      this.#states.set(address, to);
    }
  }

  #znode({ atMs, body }: Entry): void {
    if (body.kind !== 'znode') return;
    const { why, owner: session } = body;
    const endsSession = (why === 'expired' || why === 'closed') && !this.#endedSessions.has(session);
    if (endsSession) this.#endedSessions.add(session);
    this.add(
      atMs,
      server,
      body,
      endsSession ? this.add(atMs, server, { kind: 'session', change: why, session }) : null,
    );
  }

  #withDueTimes(body: EntryBody, hostMs: number): EntryBody {
    if (body.kind !== 'step' || !body.set) return body;
    const timers = Object.entries(body.set).filter(([, delayMs]) => delayMs < longestDelayMs);
    const dueTimes = timers.map(([timer, delayMs]) => [timer, this.since(hostMs + Math.max(0, delayMs))] as const);
    return { ...body, set: Object.fromEntries(dueTimes) };
  }
}

function withOtherEnd(body: EntryBody, address: string): EntryBody {
  if (body.kind === 'send') return { ...body, to: address };
  return body.kind === 'arrive' ? { ...body, from: address } : body;
}
