import type { Fault } from '../../scenario/faults.ts';
import { participantOf } from '../../trace/participant-of.ts';

/**
 * What stands still within this process: participants that are stopped, and ways between them that are blocked. What
 * comes for either waits, in order, until that is over. What comes for a participant that was killed is dropped.
 */
export function localFaults() {
  const dead = new Set<string>();
  const stopped = new Map<string, (() => void)[]>();
  const blocked = new Map<string, (() => void)[]>();

  function goOn(waiting: Map<string, (() => void)[]>, key: string): void {
    const list = waiting.get(key) ?? [];
    waiting.delete(key);
    for (const happens of list) happens();
  }

  return {
    begin(fault: Fault): void {
      if (fault.type === 'kill') {
        dead.add(fault.process);
        stopped.delete(fault.process);
      }
      if (fault.type === 'pause') stopped.set(fault.process, []);
      if (fault.type === 'partition') blocked.set(wayBetween(...fault.between), []);
    },
    /** What waited for the fault's end happens now. */
    end(fault: Fault): void {
      if (fault.type === 'pause') goOn(stopped, fault.process);
      if (fault.type === 'partition') goOn(blocked, wayBetween(...fault.between));
    },
    /** Does what concerns an actor: now, or when its participant goes on. */
    whenRunning(actor: string, happens: () => void): void {
      if (dead.has(participantOf(actor))) return;
      const list = stopped.get(participantOf(actor));
      if (list) list.push(happens);
      else happens();
    },
    /** Lets a message travel from one actor to another: now, or when the way is free again. */
    whenConnected(from: string, to: string, travels: () => void): void {
      const list = blocked.get(wayBetween(participantOf(from), participantOf(to)));
      if (list) list.push(travels);
      else travels();
    },
  };
}

/** The same in both directions. */
function wayBetween(a: string, b: string): string {
  return [a, b].sort().join(' and ');
}
