/**
 * Every process evaluates the whole design for itself, and then plays one participant. So participants share no variable,
 * and whatever runs in a turn belongs to the process whose turn it is.
 */

import {
  narrator,
  type DesignEffect,
  type DesignMark,
  type DesignMessage,
  type DesignPlan,
  type DesignScope,
  type DesignSetup,
  type MissingName,
  type TaskState,
} from '../../machines/program/design-protocol.ts';
import type { ProgramEvent } from '../../machines/program/protocol.ts';
import { countCall, current, emit, newProcess, type GuestProcess, type WithoutLine } from '../turn.ts';

export type AuthorFunction = (...given: unknown[]) => unknown;

export interface FieldRead {
  who: string;
  /** As the author wrote it, and as it is stored. */
  name: string;
  field: string;
  value: unknown;
  /** It is a store's key. */
  isKey: boolean;
}

export interface DesignProcess extends GuestProcess {
  readonly setup: DesignSetup;
  stage: 'declaring' | 'running' | 'judging';
  scope: DesignScope;
  readonly plan: DesignPlan;
  /** The functions of the plan's `starts` and `claims`. */
  readonly scripts: AuthorFunction[];
  readonly tests: AuthorFunction[];
  /** Notes and phases of the top level, which the narrator adds at time 0. */
  readonly opening: { mark: DesignMark; line: number }[];
  /** What the author's code holds of each column, by id. */
  readonly handles: Map<string, object>;
  /** Of the claim that is being judged. */
  reading: {
    /** What it has read, by a name for the author. */
    values: Map<string, unknown>;
    reads: FieldRead[];
    participants: Set<string>;
    /** Whether it has asked which fields exist. */
    hasListed: boolean;
    missing: MissingName[];
    /** For each comparison, its left side minus its right. */
    gaps: number[];
    /** The left sides of comparisons whose right side is being evaluated. */
    leftSides: unknown[];
  };
  turn: {
    tasks: Map<string, TaskState>;
    cleared: string[];
    packed: number;
    /** By their promises. Until the turn ends, the code can still change them. */
    calls: Map<unknown, Extract<DesignMessage, { type: 'invoke' }>>;
    sleeps: Set<unknown>;
  };
  readonly locals: Map<unknown, unknown>;
}

export const running = (): DesignProcess => current as DesignProcess;

export const emptyTurn = (): DesignProcess['turn'] => ({
  tasks: new Map(),
  cleared: [],
  packed: 0,
  calls: new Map(),
  sleeps: new Set(),
});

export const emptyReading = (): DesignProcess['reading'] => ({
  values: new Map(),
  reads: [],
  participants: new Set(),
  hasListed: false,
  missing: [],
  gaps: [],
  leftSides: [],
});

/** Tells the host of every timer that is cleared, so that a run doesn't wait for it. */
class PendingCallbacks extends Map<string, (event: ProgramEvent) => void> {
  override delete(id: string): boolean {
    if (this.has(id)) running().turn.cleared.push(id);
    return super.delete(id);
  }
}

export function newDesignProcess(setup: DesignSetup): DesignProcess {
  return {
    // The time of birth would seed its random numbers, and turns are remembered regardless of time.
    ...newProcess(setup, 0),
    setup,
    pending: new PendingCallbacks(),
    stage: 'declaring',
    scope: {},
    plan: { columns: [], starts: [], claims: [], cases: [], disturbances: [], captions: [], show: {} },
    scripts: [],
    tests: [],
    opening: [],
    handles: new Map(),
    reading: emptyReading(),
    turn: emptyTurn(),
    locals: new Map(),
  };
}

/** State that one module keeps for each process. It is created on first use. */
export function perProcess<T>(create: () => T): () => T {
  return () => {
    const { locals } = running();
    if (!locals.has(create)) locals.set(create, create());
    return locals.get(create) as T;
  };
}

export const emitEffect = emit as (effect: WithoutLine<DesignEffect>, line?: number) => void;

export function mark(what: DesignMark, line?: number): void {
  emitEffect({ type: 'marked', mark: what, scope: running().scope }, line);
}

/** Unique in the run. It has no dot, since the retry machine appends one. */
export function nextId(): string {
  const { setup, counts } = running();
  return `${setup.name}#${setup.restarts}-${++counts.ids}`;
}

export function inScope<T>(scope: DesignScope, work: () => T): T {
  const process = running();
  const outer = process.scope;
  process.scope = scope;
  try {
    return work();
  } finally {
    process.scope = outer;
  }
}

/** Calls back, in the present scope and line, when the event with this id arrives. */
export function expectEvent(id: string, callback: (event: ProgramEvent) => void): void {
  const { scope, line, pending } = running();
  countCall();
  pending.set(id, (event) => {
    current.line = line;
    inScope(scope, () => callback(event));
  });
}

export function after(forMs: number, callback: () => void, id = nextId()): void {
  expectEvent(id, callback);
  emit({ type: 'work', id, forMs });
}

export function assertDeclaring(name: string): void {
  if (running().stage !== 'declaring')
    throw new TypeError(`${name}() belongs at the top level, outside every method and at()`);
}

export function assertRunning(what: string): void {
  const { stage } = running();
  if (stage === 'judging')
    throw new TypeError(`A claim only reads fields, so it can’t use ${what}. Keep what it needs in a field`);
  if (stage === 'declaring')
    throw new TypeError(`The top level only declares. Put ${what} in a method, or in at(time, who, async () => { … })`);
}

export function assertParticipant(what: string): void {
  assertRunning(what);
  if (current.setup.name === narrator)
    throw new TypeError(`Only a participant can use ${what}. Say who does: at(time, who, async () => { … })`);
}
