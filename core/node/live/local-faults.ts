import type { Fault } from '../../simulator/scenario/faults.ts';
import type { MissedEvent } from '../../simulator/scenario/waking-order.ts';
import { participantOf } from '../../trace/participant-of.ts';

/**
 * Faults within this process: paused participants, and partitions between participants. Events wait, in order, until
 * the fault ends. Events for a killed participant are dropped.
 */
export function localFaults() {
  const dead = new Set<string>();
  const paused = new Map<string, MissedEvent[]>();
  const blocked = new Map<string, (() => void)[]>();

  function take<Item>(waiting: Map<string, Item[]>, key: string): Item[] {
    const list = waiting.get(key) ?? [];
    waiting.delete(key);
    return list;
  }

  return {
    begin(fault: Fault): void {
      if (fault.type === 'kill') {
        dead.add(fault.process);
        paused.delete(fault.process);
      }
      if (fault.type === 'pause') paused.set(fault.process, []);
      if (fault.type === 'partition') blocked.set(linkBetween(...fault.between), []);
    },
    /** Runs everything that waited for the fault to end. */
    end(fault: Fault): void {
      if (fault.type === 'pause') for (const { handle } of take(paused, fault.process)) handle();
      if (fault.type === 'partition') for (const send of take(blocked, linkBetween(...fault.between))) send();
    },
    /** Ends a pause, and leaves it to the caller to handle what the participant has missed. */
    resume: (participant: string): MissedEvent[] => take(paused, participant),
    /** Runs an actor's event now, or when its participant resumes. @param dueMs if the event is a timer. */
    whenRunning(actor: string, run: () => void, dueMs?: number): void {
      if (dead.has(participantOf(actor))) return;
      const list = paused.get(participantOf(actor));
      if (list) list.push({ to: actor, dueMs, handle: run });
      else run();
    },
    /** Sends a message now, or when the partition heals. */
    whenConnected(from: string, to: string, send: () => void): void {
      const list = blocked.get(linkBetween(participantOf(from), participantOf(to)));
      if (list) list.push(send);
      else send();
    },
  };
}

/** The same in both directions. */
function linkBetween(a: string, b: string): string {
  return [a, b].sort().join(' and ');
}
