import type { Fault } from '../scenario/faults.ts';

/** Faults that have begun and not ended. Two of a kind may overlap at one process: it recovers when the last one ends. */
export function lastingFaults() {
  const lasting = new Set<Fault>();
  return {
    /**
     * @returns the fault of this kind that the process has from now on, and whether it had another beside this one; undefined
     * for the end of a pause that its process did not live to see.
     */
    after<F extends Fault>(change: 'begins' | 'ends', fault: F): { now: F | undefined; overlaps: boolean } | undefined {
      if (change === 'ends' && !lasting.delete(fault)) return undefined;
      const others = [...lasting].filter((other): other is F => isAlike(other, fault));
      if (change === 'begins') lasting.add(fault);
      return { now: change === 'begins' ? fault : others.at(-1), overlaps: others.length > 0 };
    },
    /** Killed, a process is frozen no longer. */
    kill(process: string): void {
      for (const fault of lasting) if (fault.type === 'pause' && fault.process === process) lasting.delete(fault);
    },
  };
}

function isAlike(a: Fault, b: Fault): boolean {
  return a.type === b.type && 'process' in a && 'process' in b && a.process === b.process;
}
