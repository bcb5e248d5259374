import type { ProcessHistory, ProcessSetup } from '../../machines/program/protocol.ts';

/** The turns that have followed one history, by what else they depend on. */
type Continuations<Effect> = Map<string, { effects: Effect[]; next: Continuations<Effect> }>;

/**
 * The code is deterministic, so the same history has the same effects in every run. The runs of a search are alike until
 * their fault, and many a process never notices it: about half of all turns need no sandbox.
 *
 * @param runTurn of one program. It must be able to take up a history of which it has missed the beginning.
 * @param readsClock whether a turn with these effects depended on its time. Any other is reused at every time.
 * @returns the same function, whose results are shared and must not be changed.
 */
export function rememberTurns<Setup extends ProcessSetup, Effect>(
  runTurn: (setup: Setup, history: ProcessHistory) => Effect[],
  readsClock: (effects: readonly Effect[]) => boolean = () => true,
): typeof runTurn {
  const firstTurns: Continuations<Effect> = new Map();
  const turnsAfter = new WeakMap<ProcessHistory, Continuations<Effect>>();
  return (setup, history) => {
    const known = history.earlier ? turnsAfter.get(history.earlier)! : firstTurns;
    const key = inputOf(setup, history);
    const timedKey = `${history.event.nowMs}${key}`;
    let turn = known.get(key) ?? known.get(timedKey);
    if (!turn) {
      turn = { effects: runTurn(setup, history), next: new Map() };
      known.set(readsClock(turn.effects) ? timedKey : key, turn);
    }
    turnsAfter.set(history, turn.next);
    return turn.effects;
  };
}

/** A fault inside a turn begins a microsecond after it. This leaves room for rounding. */
const lookAheadMs = 1;

/** A process can't tell that a freeze or a kill is planned until one has begun. */
function inputOf({ interruptions, ...settings }: ProcessSetup, { event, earlier }: ProcessHistory): string {
  const hasBegun = interruptions.some(({ fromMs }) => fromMs < event.nowMs + lookAheadMs);
  return JSON.stringify([{ ...event, nowMs: 0 }, hasBegun && interruptions, !earlier && settings]);
}
