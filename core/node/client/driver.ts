/** What the client needs from whatever runs its machines: sockets and the wall clock, or a run that hosts a reader's program. */
import type { ClientRecipe, SessionEffect } from '../../machines/session/events.ts';
import type { RecordOf, Typed } from '../../trace/record.ts';
import type { LeaseMonitor } from './lease-monitor.ts';
import type { SessionNotice } from './listeners.ts';
import type { SubmitRequest } from './requests.ts';

/**
 * The values of {@link ZooKeeper.state}.
 * @see docs/client/sessions.md#listen-for-changes
 */
export type SessionState = 'connecting' | 'connected' | 'suspended' | 'closing' | 'expired' | 'authFailed' | 'closed';

export interface SessionDriver {
  start(onEffect: (effect: SessionEffect) => void): void;
  /** Sends an event to the session machine. */
  deliver(event: Typed): void;
  disconnect(): void;
  state(): SessionState;
  /** Whether the session can still be relied on, by this process's clock. */
  isLeased(timeoutMs: number): boolean;
  /** Only on sockets. */
  lease?: LeaseMonitor;
  runRecipe(connection: RecipeConnection, recipe: ClientRecipe, listener: RecipeListener): RunningRecipe;
}

export interface RecipeListener {
  /** Called with the machines' steps, once their requests are on their way. */
  onStep(step: RecipeStep): void;
  /** The recipe can't delete its znode, and has warned of that. It keeps trying, but its caller need not wait. */
  onLeftBehind(): void;
}

/** The session, as a recipe's machines use it. */
export interface RecipeConnection {
  submit: SubmitRequest;
  subscribe(listener: (notice: SessionNotice) => void): () => void;
  now(): { state: SessionState; sessionId: string };
  opensAnother: boolean;
}

/** A machine's event, its new state, and its effects. */
export type RecipeStep = Pick<RecordOf<'step'>, 'event' | 'to' | 'effects'>;

export interface RunningRecipe {
  /** @param machine `lock`, `election` or `registrar`. */
  deliver(machine: string, event: Typed): void;
  /** The machines get no more session events, but still get the replies they are waiting for. */
  unsubscribe(): void;
  /** Only on sockets. Makes a held lock doubtful at once if the session's lease has ended. */
  checkLease?: () => void;
  /** Only on sockets. Runs work that the recipe's lock protects, so that a recording can say so. */
  underLock?: <Result>(work: () => Result) => Result;
}

/** Our machines have a few dozen states, and every lock passes through several. */
const topLevels = new Map<string, string>();

/** @returns `queued` for a step to `queued.waiting`. */
export function topLevelOf(state: string): string {
  if (!topLevels.has(state)) topLevels.set(state, /^\w+/.exec(state)![0]);
  return topLevels.get(state)!;
}

/** Whether a recipe that starts in this state has to wait for a session. */
export function isBetweenSessions(state: SessionState, opensAnother: boolean): boolean {
  return state === 'connecting' || (state === 'expired' && opensAnother);
}
