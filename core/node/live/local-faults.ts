import type { Fault } from '../../simulator/scenario/faults.ts';
import { participantOf } from '../../trace/participant-of.ts';

/**
 * Faults within this process: paused participants, and partitions between participants. Events wait, in order, until
 * the fault ends. Events for a killed participant are dropped.
 */
export function localFaults() {
  const dead = new Set<string>();
  const paused = new Map<string, (() => void)[]>();
  const blocked = new Map<string, (() => void)[]>();

  function flush(waiting: Map<string, (() => void)[]>, key: string): void {
    const list = waiting.get(key) ?? [];
    waiting.delete(key);
    for (const run of list) run();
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
      if (fault.type === 'pause') flush(paused, fault.process);
      if (fault.type === 'partition') flush(blocked, linkBetween(...fault.between));
    },
    /** Runs an actor's event now, or when its participant resumes. */
    whenRunning(actor: string, run: () => void): void {
      if (dead.has(participantOf(actor))) return;
      const list = paused.get(participantOf(actor));
      if (list) list.push(run);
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
