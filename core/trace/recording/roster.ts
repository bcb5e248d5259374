/** Gives processes the names under which they appear. */

import { service, type MachinePlace } from './entry.ts';
import type { ProcessLife } from './process-life.ts';

const reserved = new Set([service, 'http', 'ensemble', 'server-1', 'run', 'network']);
const mostRemembered = 1000;

export class Roster {
  /** The latest process to appear as each participant, least recent first. */
  readonly #holders = new Map<string, ProcessLife>();

  /** A process that starts after its namesake has ended is a restart, and takes over the name. Other namesakes are numbered. */
  enrol(process: ProcessLife, name: string): string {
    const known = process.participants.get(name);
    if (known !== undefined) return known;
    // In an address, the first slash ends the participant.
    const plain = name.replaceAll('/', '∕') || 'unnamed';
    const isFree = (participant: string) => {
      const holder = this.#holders.get(participant);
      return !reserved.has(participant) && (!holder || (holder.end?.atMs ?? Infinity) <= process.fromMs);
    };
    let participant = plain;
    for (let number = 2; !isFree(participant); number++) participant = `${plain} (${number})`;
    this.#holders.get(participant)?.restartsMs.set(participant, process.fromMs);
    this.#holders.delete(participant);
    this.#holders.set(participant, process);
    process.participants.set(name, participant);
    this.#forgetOldest(process);
    return participant;
  }

  /** A program may give every session a new name, so even a running process has to forget some. */
  #forgetOldest(latest: ProcessLife): void {
    if (this.#holders.size > mostRemembered) this.#holders.delete(this.#holders.keys().next().value!);
    const [, second] = latest.participants.keys();
    if (latest.participants.size > mostRemembered) latest.participants.delete(second!);
  }
}

export function participantAt({ process, name }: Pick<MachinePlace, 'process' | 'name'>): string {
  const [first] = process.participants.values();
  return name ?? first ?? `node-${process.pid}${process.thread === 0 ? '' : `-${process.thread}`}`;
}
