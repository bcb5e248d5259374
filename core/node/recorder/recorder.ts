/**
 * Turns what this thread's machines do into lines, for `ZOOTROPE_RECORD=FOLDER` and for a session's option `trace`.
 *
 * Browsers load `zootrope/machines`, so the files that it needs from this folder ask for Node's modules only once they record.
 */

import type { AsyncLocalStorage } from 'node:async_hooks';
import { beatMs, type Line, type Scope, type WhyAbandoned } from '../../trace/recording/line.ts';
import { every, hostNowMs } from './host-clock.ts';
import { followHttpRequests } from './http-requests.ts';
import { MachineRecording, type MachineFacts } from './machine-recording.ts';
import { sharedRecording, type SharedRecording } from './shared-recording.ts';
import { StepFiles } from './step-files.ts';

/** Where lines go. None of its methods may throw. */
export interface Output {
  /** Called before the lines of each fact. @returns whether the output starts afresh, and so needs the machines declared again. */
  begin(at: number, isLast: boolean): boolean;
  /** @param owner the session that the line is about, if any. */
  write(line: Line, owner: MachineRecording | undefined): void;
}

export interface RecordedScope {
  /** From the outermost to the nearest. */
  locks?: readonly MachineRecording[] | undefined;
  within?: Scope['within'];
}

/** How many sessions and locks, and how many policies, are declared again at once. The others are declared at their next step. */
const mostRestated = 500;

export class Recorder {
  /** Grows whenever an output starts afresh. */
  edition = 0;
  /** Why the signals with these reasons were aborted. */
  readonly reasons = new WeakMap<object, WhyAbandoned>();
  readonly #outputs = new Set<Output>();
  readonly #busyPolicies = new Set<MachineRecording>();
  readonly #busyRecipes = new Set<MachineRecording>();
  readonly #scopes: AsyncLocalStorage<RecordedScope>;
  #ids = 0;
  /** It is set from the first line on, so that a process which only imports the package does nothing. */
  #stopFollowing: (() => void) | undefined;

  constructor() {
    this.#scopes = new (process.getBuiltinModule('node:async_hooks').AsyncLocalStorage)();
  }

  add(output: Output): void {
    this.#outputs.add(output);
    sharedRecording.active = this;
  }

  remove(output: Output): void {
    this.#outputs.delete(output);
    if (this.#outputs.size > 0) return;
    sharedRecording.active = undefined;
    this.#stopFollowing?.();
    this.#stopFollowing = undefined;
    this.#scopes.disable();
  }

  nextId(): number {
    return ++this.#ids;
  }

  machine(facts: MachineFacts): MachineRecording {
    return new MachineRecording(this, this.nextId(), facts);
  }

  /** Call it before writing the lines of a fact. @returns the time of those lines. */
  begin(isLast = false): number {
    const at = hostNowMs();
    let isFresh = false;
    for (const output of this.#outputs) {
      this.#stopFollowing ??= this.#followProcess();
      if (output.begin(at, isLast)) isFresh = true;
    }
    if (!isFresh) return at;
    this.edition++;
    for (const machine of [...this.#busyRecipes, ...this.#busyPolicies]) machine.declare(at);
    return at;
  }

  write(line: Line, owner?: MachineRecording): void {
    for (const output of this.#outputs) output.write(line, owner);
  }

  setResting(machine: MachineRecording, isResting: boolean): void {
    const busy = machine.isPolicy ? this.#busyPolicies : this.#busyRecipes;
    if (isResting) return void busy.delete(machine);
    busy.add(machine);
    if (busy.size > mostRestated) busy.delete(busy.values().next().value!);
  }

  /** The lock and the try around the code that is running. */
  scope(): RecordedScope {
    return this.#scopes.getStore() ?? {};
  }

  runIn<Result>(scope: RecordedScope, work: () => Result): Result {
    return this.#scopes.run(scope, work);
  }

  /** @returns the fields that name a scope in a line, whose lock it declares. */
  mention({ locks, within }: RecordedScope, at: number): Scope {
    const lock = locks?.at(-1);
    lock?.declare(at);
    return { lock: lock?.id, within };
  }

  #followProcess(): () => void {
    const exit = () => this.write({ at: this.begin(true), kind: 'exit' });
    process.on('exit', exit);
    const stopBeating = every(beatMs, () => this.write({ at: this.begin(), kind: 'beat' }));
    const stopListening = followHttpRequests(this);
    return () => {
      process.off('exit', exit);
      stopBeating();
      stopListening();
    };
  }
}

/** @returns the thread's recorder, which is active while it has an output. */
export function threadRecorder(): Recorder {
  return (sharedRecording.created ??= new Recorder());
}

function startedByEnvironment(): SharedRecording {
  const folder = globalThis.process?.env?.['ZOOTROPE_RECORD'];
  if (folder && !sharedRecording.created) threadRecorder().add(new StepFiles(folder));
  return sharedRecording;
}

export const recording: Readonly<Pick<SharedRecording, 'active'>> = startedByEnvironment();
