import { expiryTimer, latencyMs, zookeeperId, type ImmediateFault } from '../../machines/program/design-protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../trace/record.ts';
import { codeEffects, isCode } from './code-effects.ts';

/** Long enough for the exchanges with ZooKeeper that no code sees, such as a handshake. */
const exchangeMs = 20 * latencyMs;
/** The longest that a client waits before it dials again, with room to spare. */
const reconnectMs = 4000;

/** Knows when a design's run is over. The simulator can't tell, since heartbeats go on for ever and keys expire long after. */
export class Activity {
  /** The last record that belongs to the story. */
  lastSeq = 0;
  #untilMs = 0;
  /** A delayed message may be in flight for this long. */
  #delaysMs = 0;
  readonly #timers = new Map<string, { who: string; dueMs: number }>();
  /** After a fault, a session needs this long to expire and be replaced. */
  #recoveryMs = 0;

  constructor(sessionMs: number | undefined) {
    if (sessionMs !== undefined) this.expectSessions(sessionMs);
  }

  /** A real server may grant longer sessions than the design asks for. */
  expectSessions(sessionMs: number): void {
    this.#recoveryMs = Math.max(this.#recoveryMs, 1.5 * sessionMs + reconnectMs);
  }

  /** Something is due then. */
  expect(atMs: number): void {
    this.#untilMs = Math.max(this.#untilMs, atMs);
  }

  expectFault(fault: ImmediateFault, fromMs: number): void {
    if (fault.kind === 'skew') this.expect(fromMs);
    else if (!('nth' in fault)) this.expect(fromMs + (fault.forMs ?? 0));
    else if (fault.who === zookeeperId || fault.other === zookeeperId) this.#delaysMs += this.#recoveryMs;
    else if ('forMs' in fault) this.#delaysMs += fault.forMs;
  }

  /** @returns an instant up to which the run has to go on. It isn't after `nowMs` only if the run is over. */
  horizonMs(nowMs: number): number {
    const settledMs = this.#untilMs + this.#delaysMs + exchangeMs;
    if (settledMs > nowMs) return settledMs;
    // The earliest, since it may clear the others. One that is overdue belongs to a process that never wakes up.
    let nextMs = Infinity;
    for (const { dueMs } of this.#timers.values()) if (dueMs > nowMs && dueMs < nextMs) nextMs = dueMs;
    return nextMs === Infinity ? nowMs : nextMs;
  }

  note(record: TraceRecord): void {
    if (record.kind === 'step') this.#trackTimers(record);
    if (record.kind === 'fault' && record.fault.type === 'kill' && record.change === 'begins')
      for (const [id, { who }] of this.#timers) if (who === record.actor) this.#timers.delete(id);
    if (record.kind === 'fault' || (record.kind === 'lost' && record.why === 'loss'))
      this.expect(record.atMs + this.#recoveryMs);
    if (!isActivity(record)) return;
    this.lastSeq = record.seq;
    this.expect(record.atMs);
  }

  #trackTimers(step: StepRecord): void {
    const { actor, atMs } = step;
    const who = participantOf(actor);
    for (const effect of codeEffects(step)) {
      if (effect.type === 'work' && effect.id !== expiryTimer)
        this.#timers.set(`${actor} ${effect.id}`, { who, dueMs: atMs + effect.forMs + latencyMs });
      if (effect.type === 'turnEnded') for (const id of effect.cleared) this.#timers.delete(`${actor} ${id}`);
    }
    if (isBackground(actor)) return;
    for (const id of step.cancelled ?? []) this.#timers.delete(`${actor} ${id}`);
    for (const id in step.set) this.#timers.set(`${actor} ${id}`, { who, dueMs: step.set[id]! });
  }
}

const isBackground = (actor: string): boolean => actor.endsWith('/session') || actor.includes('/breaker');

function isActivity(record: TraceRecord): boolean {
  switch (record.kind) {
    case 'fault':
    case 'znode':
      return true;
    case 'session':
      return record.change === 'expired';
    case 'step':
      if (record.event.type === 'skewed') return true;
      return !isBackground(record.actor) && record.effects.length > 0 && record.event['id'] !== expiryTimer;
    default:
      return isCode(record.actor);
  }
}
