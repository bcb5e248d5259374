import { participantOf } from '../../trace/participant-of.ts';
import type { Cue } from './scenario.ts';

/** Processes that replaced killed ones. They receive nothing that was meant for their predecessors. */
export function successors(script: readonly Cue[]) {
  /** For each killed client, the sequence number of its restart. Infinity until then. */
  const startedIn = new Map<string, number>();
  return {
    add(cues: readonly Cue[]): void {
      if (cues.some(({ event }) => event.type === 'start'))
        script = [...script, ...cues].sort((a, b) => a.atMs - b.atMs);
    },
    kill: (client: string) => void startedIn.set(client, Infinity),
    /**
     * @param seq the record of the restart.
     * @returns the events that started the old process, to be sent to the new one.
     */
    start(client: string, seq: number, nowMs: number): Cue[] {
      startedIn.set(client, seq);
      return script.filter(
        ({ atMs, to, event }) => event.type === 'start' && atMs <= nowMs && participantOf(to) === client,
      );
    },
    /** Whether the process that a record's result was meant for is gone. `cause` is null for external events. */
    misses: (actor: string, cause: number | null) =>
      (cause ?? Number.MAX_VALUE) < (startedIn.get(participantOf(actor)) ?? 0),
  };
}
