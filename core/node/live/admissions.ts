/**
 * Notices clients of a live run that the ensemble keeps out while it serves others, as it does at its connection limit.
 * An outage is different: it closes every connection, and a run may be meant to survive it.
 */
import { participantOf } from '../../trace/participant-of.ts';

/** An actor's failed attempts since its last handshake. */
interface Streak {
  /** When the first one failed, on this class's own counter. */
  fromTick: number;
  failures: number;
  hangUps: number;
}

export class Admissions {
  /** One hang-up may come from a fault or a single server, so it takes a round of all servers, and at least two attempts. */
  readonly #enoughFailures: number;
  readonly #streaks = new Map<string, Streak>();
  /** The start of each actor's first long streak. */
  readonly #suspects = new Map<string, number>();
  /** When each actor's latest handshake was answered. */
  readonly #admitted = new Map<string, number>();
  readonly #keptOut = new Set<string>();
  #tick = 0;

  constructor(servers: number) {
    this.#enoughFailures = Math.max(2, servers);
  }

  /** @param isHangUp whether the server accepted the connection, and closed it without a handshake. */
  failed(actor: string, isHangUp: boolean): void {
    const streak = this.#streaks.get(actor) ?? { fromTick: ++this.#tick, failures: 0, hangUps: 0 };
    this.#streaks.set(actor, streak);
    streak.failures++;
    if (isHangUp) streak.hangUps++;
    if (streak.failures >= this.#enoughFailures && streak.hangUps >= 2) this.#suspects.set(actor, streak.fromTick);
  }

  received(actor: string, isHandshake: boolean): void {
    if (isHandshake) {
      this.#admitted.set(actor, ++this.#tick);
      this.#streaks.delete(actor);
    }
    // This connection has lasted through another's streak, so that was no outage.
    for (const [suspect, fromTick] of this.#suspects)
      if (this.#admitted.get(actor)! < fromTick) this.#keptOut.add(suspect);
  }

  /** @param wasServing whether an observing session stayed connected throughout. @returns participants. */
  keptOut(wasServing: boolean): string[] {
    const neverIn = [...this.#streaks].filter(([actor, { hangUps }]) => hangUps > 0 && !this.#admitted.has(actor));
    const actors = [...this.#keptOut, ...(wasServing ? this.#suspects.keys() : []), ...neverIn.map(([actor]) => actor)];
    return [...new Set(actors.map(participantOf))];
  }
}
