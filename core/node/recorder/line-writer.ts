/** What the parts of the recorder know of each other. */

import type { Line, Scope, WhyAbandoned } from '../../trace/recording/line.ts';

/** Where lines go. None of its methods may throw. */
export interface LineOutput {
  /** Called before the lines of each fact. @returns whether the output starts afresh, and so needs the machines declared again. */
  begin(at: number, isLast: boolean): boolean;
  /** @param owner the session that the line is about, if any. */
  write(line: Line, owner: DeclaredMachine | undefined): void;
}

export interface DeclaredMachine {
  readonly id: number;
  readonly isPolicy: boolean;
  /** The file of a session's option `trace`. */
  readonly trace: LineOutput | undefined;
  /** Writes its `machine` line, unless the current edition has one. */
  declare(at: number): void;
  /** Whether this lock is lost, or in doubt for a real reason. */
  isDoubted(): boolean;
}

export interface RecordedScope {
  /** From the outermost to the nearest. */
  locks?: readonly DeclaredMachine[] | undefined;
  within?: Scope['within'];
}

export interface LineWriter {
  /** Grows whenever an output starts afresh. */
  readonly edition: number;
  /** Why the signals with these reasons were aborted. */
  readonly reasons: WeakMap<object, WhyAbandoned>;
  /** Call it before writing the lines of a fact. @returns the time of those lines. */
  begin(): number;
  write(line: Line, owner?: DeclaredMachine): void;
  /** A machine that isn't at rest is declared at the start of each edition. */
  setResting(machine: DeclaredMachine, isResting: boolean): void;
  /** The locks and the try around the code that is running. */
  scope(): RecordedScope;
  runIn<Result>(scope: RecordedScope, work: () => Result): Result;
  /** @returns the fields that name a scope in a line, whose lock it declares. */
  mention(scope: RecordedScope, at: number): Scope;
}
