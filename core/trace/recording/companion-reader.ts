/** Reads the steps of a machine that accompanies a lock or a session, such as an election or a registrar. */

import { topStateOf, type MachinePlace } from './entry.ts';
import type { MachineLine } from './line.ts';
import type { LockReader } from './lock-reader.ts';
import { briefThread, withChroot, type MachineReader, type MachineStep, type Scribe } from './machine-reader.ts';
import type { SessionReader } from './session-reader.ts';

export class CompanionReader implements MachineReader {
  readonly declared: MachineLine;
  state: string | null = null;
  readonly #scribe: Scribe;
  readonly #session: SessionReader | undefined;
  readonly #lock: LockReader | undefined;
  #place: MachinePlace | undefined;

  constructor(scribe: Scribe, declared: MachineLine, session?: SessionReader, lock?: LockReader) {
    this.declared = declared;
    this.#scribe = scribe;
    this.#session = session;
    this.#lock = lock;
  }

  get isAtRest(): boolean {
    return this.#place === undefined;
  }

  step(line: MachineStep): void {
    const chroot = this.#session?.chroot ?? '';
    const step = withChroot(line, chroot);
    const { machine, input } = this.declared;
    const { name, session } = this.#session?.place ?? {};
    const key = `${machine} ${this.#lock?.path ?? ''}`;
    this.#place ??= this.#scribe.take({ machine, input: withChroot(input, chroot), name, key, session });
    const thread = this.#lock?.threadAt(step.at) ?? briefThread(this.#scribe.histories.messages);
    this.#scribe.writeStep(thread, this.#place, step);
    this.state = step.to;
    if (topStateOf(step.to) === 'idle') this.abandon();
  }

  abandon(): void {
    if (this.#place) this.#scribe.vacate(this.#place);
    this.#place = undefined;
  }
}
