/**
 * Turns what this thread's machines do into lines, for `ZOOTROPE_RECORD=FOLDER` and for a session's option `trace`.
 *
 * Browsers load `zootrope/machines`, so the files that it needs from this folder ask for Node's modules only once they record.
 */

import type { AsyncLocalStorage } from 'node:async_hooks';
import { beatMs, type Line, type Scope, type WhyAbandoned } from '../../trace/recording/line.ts';
import { every, hostNowMs } from './host-clock.ts';
import { followHttpRequests } from './http-requests.ts';
import type { DeclaredMachine, LineOutput, LineWriter, RecordedScope } from './line-writer.ts';
import { MachineRecording, type MachineFacts } from './machine-recording.ts';
import { sharedRecording } from './shared-recording.ts';
import { StepFiles } from './step-files.ts';

/** How many sessions and locks, and how many policies, are declared again at once. The others are declared at their next step. */
const mostRestated = 500;

export class Recorder implements LineWriter {
  edition = 0;
  readonly reasons = new WeakMap<object, WhyAbandoned>();
  readonly #outputs = new Set<LineOutput>();
  readonly #busyPolicies = new Set<DeclaredMachine>();
  readonly #busyRecipes = new Set<DeclaredMachine>();
  readonly #scopes: AsyncLocalStorage<RecordedScope>;
  #ids = 0;
  /** It is set from the first line on, so that a process which only imports the package does nothing. */
  #stopFollowing: (() => void) | undefined;

  constructor() {
    this.#scopes = new (process.getBuiltinModule('node:async_hooks').AsyncLocalStorage)();
  }

  add(output: LineOutput): void {
    this.#outputs.add(output);
    sharedRecording.active = this;
  }

  remove(output: LineOutput): void {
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

  write(line: Line, owner?: DeclaredMachine): void {
    for (const output of this.#outputs) output.write(line, owner);
  }

  setResting(machine: DeclaredMachine, isResting: boolean): void {
    const busy = machine.isPolicy ? this.#busyPolicies : this.#busyRecipes;
    if (isResting) return void busy.delete(machine);
    busy.add(machine);
    if (busy.size > mostRestated) busy.delete(busy.values().next().value!);
  }

  scope(): RecordedScope {
    return this.#scopes.getStore() ?? {};
  }

  runIn<Result>(scope: RecordedScope, work: () => Result): Result {
    return this.#scopes.run(scope, work);
  }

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
  return (sharedRecording.created ??= new Recorder()) as Recorder;
}

function startedByEnvironment(): { readonly active: Recorder | undefined } {
  const folder = (globalThis as { process?: Partial<NodeJS.Process> }).process?.env?.['ZOOTROPE_RECORD'];
  if (folder && !sharedRecording.created) threadRecorder().add(new StepFiles(folder));
  return sharedRecording as { active: Recorder | undefined };
}

/** `active` is undefined while nothing is recorded, which is all that the hooks then look at. */
export const recording: { readonly active: Recorder | undefined } = startedByEnvironment();
