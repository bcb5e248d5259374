/** Reads from one client's steps which znodes it had, and until when it believed in each. */
import { numberOf, textOf } from '../trace/fields.ts';
import type { RecordOf, TraceRecord, Typed } from '../trace/record.ts';
import { baseName } from '../zk/paths.ts';
import { type End, type Ephemeral, isLoss, newEphemeral } from './ephemeral.ts';
import type { ClientTrace } from './trace-queues.ts';
import { queuePosition } from './znode-paths.ts';

export const isEntered = ({ type, id, error }: Typed): boolean =>
  type === 'replied' && /\benter$/.test(id as string) && error === null;
export const isRegistering = ({ type, id }: Typed): boolean => type === 'submit' && id === 'register';

export class ClientTraceReader {
  readonly trace: ClientTrace;
  /** By the address of the machine that owns it. */
  readonly #byActor = new Map<string, Ephemeral>();
  readonly #entries = new Map<string, string>();
  /** The ids of its sessions, by their addresses. */
  readonly #sessionIds = new Map<string, string>();
  /** By a lock's address: when it began to release, and whether it was certain of its turn then. */
  readonly #releases = new Map<string, { atMs: number; wasSure: boolean }>();
  /** By a lock's address, when it last asked for its znode. */
  readonly #askedMs = new Map<string, number>();
  #startedAtMs = 0;
  #nowMs = 0;
  #session = '';
  #timeoutMs: number | undefined;

  constructor(name: string) {
    this.trace = {
      name,
      sessions: new Set(),
      sureUntilMs: new Map(),
      openEnded: new Map(),
      ephemerals: [],
      unrecorded: [],
      confirmed: new Set(),
      gone: new Map(),
      isObserved: false,
      hasGaps: false,
    };
  }

  /** A process began to write. The one before it is gone, and its session ended some time after its last record. */
  begin(atMs: number): void {
    for (const actor of this.#byActor.keys()) this.#end(actor, 'unseen');
    this.#entries.clear();
    this.#startedAtMs = atMs;
  }

  die(atMs: number): void {
    this.loseTrack(atMs, 'died');
    this.begin(this.#startedAtMs);
  }

  /** The records end or have a gap here, so any belief may have lasted longer. */
  loseTrack(atMs: number, why: 'unrecorded' | 'died' = 'unrecorded'): void {
    const { sureUntilMs, openEnded } = this.trace;
    for (const name of [...this.#byActor.values()].map(({ path }) => baseName(path))) {
      if (sureUntilMs.has(name)) continue;
      sureUntilMs.set(name, atMs);
      openEnded.set(name, why);
    }
  }

  /** Records were dropped, so nothing is known about how the turns under way have ended. */
  forget(): void {
    const { ephemerals } = this.trace;
    for (const open of this.#byActor.values()) ephemerals.splice(ephemerals.indexOf(open), 1);
    this.#byActor.clear();
  }

  add(record: TraceRecord): void {
    this.#nowMs = this.#startedAtMs + record.atMs;
    if (record.kind === 'session')
      this.#meetSession(record.session, record.expiresMs && record.expiresMs - record.atMs);
    if (record.kind !== 'step') return;
    const { actor, event, from, to, effects } = record;
    const { gone } = this.trace;
    if (event.type === 'notified' && event['event'] === 'NodeDeleted' && !gone.has(event['path'] as string))
      gone.set(event['path'] as string, this.#nowMs);
    if (isEntered(event)) {
      const { path, stat } = event['body'] as { path: string; stat: { czxid: number } };
      this.#add(actor, path, stat.czxid).askedMs = this.#askedMs.get(actor);
    }
    for (const effect of effects) this.#onEffect(effect, record);
    // A client that closes its session knows that its locks go with it.
    if (to === 'closing')
      for (const own of this.#byActor.values()) if (own.session === this.#sessionIds.get(actor)) this.#doubt(own);
    if (to !== 'releasing') this.#releases.delete(actor);
    else if (from !== to) this.#releases.set(actor, { atMs: this.#nowMs, wasSure: from === 'held' });
    if (to === 'releasing') this.#doubt(this.#byActor.get(actor));
    this.#followEntry(record);
  }

  #onEffect(effect: Typed, { actor, event }: RecordOf<'step'>): void {
    const own = this.#byActor.get(actor);
    const session = effect.type === 'connected' ? textOf(effect, 'sessionId') : undefined;
    if (session) {
      this.#sessionIds.set(actor, session);
      this.#meetSession(session, numberOf(effect, 'timeoutMs'));
    }
    if (effect.type === 'held')
      this.#hold(own ?? this.#add(actor, effect['path'] as string, effect['token'] as number));
    if (effect.type === 'submit' && /\benter$/.test(effect['id'] as string)) this.#askedMs.set(actor, this.#nowMs);
    if (effect.type === 'doubted') this.#doubt(own);
    if (effect.type === 'lost') this.#end(actor, endBy(event) ?? 'removed');
    if (isRegistering(effect)) this.#entries.set(actor, (effect['request'] as { path: string }).path);
    if (effect.type !== 'released' && effect.type !== 'failed') return;
    // `withLock` closes its own session as it releases, without waiting for the answer.
    const isGivenBack = event.type === 'closed' && this.#releases.get(actor)?.wasSure === true;
    const isConfirmed = isGivenBack || (event.type === 'replied' && !event['error']);
    if (own && effect.type === 'released' && isConfirmed) this.trace.confirmed.add(own);
    this.#end(actor, isGivenBack ? 'released' : (endBy(event) ?? 'released'));
  }

  #followEntry({ actor, event, to }: RecordOf<'step'>): void {
    const entry = this.#entries.get(actor);
    if (entry === undefined) return;
    if (to === 'registered' && !this.#byActor.has(actor)) this.#hold(this.#add(actor, entry, 0));
    // If it is registering again, it has lost its entry.
    const end = endBy(event) ?? (to === 'withdrawn' ? 'released' : /^registering/.test(to) ? 'removed' : undefined);
    if (end) this.#end(actor, end);
  }

  #add(actor: string, path: string, token: number): Ephemeral {
    const ephemeral = newEphemeral(path, queuePosition(path), this.#session, token, this.#nowMs);
    ephemeral.timeoutMs = this.#timeoutMs;
    this.trace.ephemerals.push(ephemeral);
    this.#byActor.set(actor, ephemeral);
    return ephemeral;
  }

  #end(actor: string, end: End): void {
    const ephemeral = this.#byActor.get(actor);
    if (!ephemeral) return;
    // The server may confirm a release long after the next holder has begun.
    ephemeral.toMs = (end === 'released' ? this.#releases.get(actor)?.atMs : undefined) ?? this.#nowMs;
    ephemeral.end = end;
    ephemeral.endKnownBy = isLoss(ephemeral) ? 'owner' : undefined;
    this.#byActor.delete(actor);
    if (end !== 'unseen') this.#doubt(ephemeral);
  }

  #doubt(ephemeral: Ephemeral | undefined): void {
    const { sureUntilMs } = this.trace;
    if (ephemeral && !sureUntilMs.has(baseName(ephemeral.path))) sureUntilMs.set(baseName(ephemeral.path), this.#nowMs);
  }

  #hold(ephemeral: Ephemeral): void {
    ephemeral.heldFromMs ??= this.#nowMs;
    this.trace.sureUntilMs.delete(baseName(ephemeral.path));
    this.trace.openEnded.delete(baseName(ephemeral.path));
  }

  #meetSession(id: string, grantedMs: number | undefined): void {
    this.#session = id;
    this.trace.sessions.add(id);
    this.#timeoutMs = grantedMs ?? this.#timeoutMs;
  }
}

/** How the session ended, if this event reports that. */
function endBy({ type, error }: Typed): End | undefined {
  if (type === 'expired' || error === 'SessionExpired') return 'expired';
  return type === 'closed' ? 'closed' : undefined;
}
