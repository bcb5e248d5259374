import type { ProcessHistory, ProcessSetup } from '../../machines/program/protocol.ts';
import { EventMap } from './event-map.ts';

interface KnownTurn<Effect> {
  effects: Effect[];
  next: Continuations<Effect>;
}

/** The turns that have followed one history, by their input. One that depended on its time is listed under that. */
type Continuations<Effect> = EventMap<{ untimed?: KnownTurn<Effect>; timed?: Map<number, KnownTurn<Effect>> }>;

/** All that is known of the processes with one name. */
interface KnownProcess<Effect> {
  firstTurns: Continuations<Effect>;
  /** The history that was last asked for, which the next one nearly always continues, and what has followed it. */
  latest: ProcessHistory | null;
  afterLatest: Continuations<Effect>;
}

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
  const processes = new Map<string, KnownProcess<Effect>>();

  function turnAt(known: Continuations<Effect>, setup: Setup, history: ProcessHistory): KnownTurn<Effect> {
    const { nowMs } = history.event;
    const alike = known.getOrCreate(inputOf(setup, history), noTurns);
    let turn = alike.untimed ?? alike.timed?.get(nowMs);
    if (turn) return turn;
    turn = { effects: runTurn(setup, history), next: new EventMap() };
    if (readsClock(turn.effects)) (alike.timed ??= new Map()).set(nowMs, turn);
    else alike.untimed = turn;
    return turn;
  }

  function turnsAfter(
    process: KnownProcess<Effect>,
    setup: Setup,
    history: ProcessHistory | null,
  ): Continuations<Effect> {
    if (history && history === process.latest) return process.afterLatest;
    const steps: ProcessHistory[] = [];
    for (let past = history; past; past = past.earlier) steps.push(past);
    return steps.reduceRight((known, past) => turnAt(known, setup, past).next, process.firstTurns);
  }

  return (setup, history) => {
    let process = processes.get(setup.name);
    if (!process) {
      process = { firstTurns: new EventMap(), latest: null, afterLatest: new EventMap() };
      processes.set(setup.name, process);
    }
    const turn = turnAt(turnsAfter(process, setup, history.earlier), setup, history);
    process.latest = history;
    process.afterLatest = turn.next;
    return turn.effects;
  };
}

const noTurns = (): object => ({});

/** A fault inside a turn begins a microsecond after it. This leaves room for rounding. */
const lookAheadMs = 1;

/** A process can't tell that a freeze or a kill is planned until one has begun. */
function inputOf(setup: ProcessSetup, { event, earlier }: ProcessHistory): object {
  const { interruptions } = setup;
  const hasBegun = interruptions.some(({ fromMs }) => fromMs < event.nowMs + lookAheadMs);
  if (earlier && !hasBegun) return event;
  return {
    event: { ...event, nowMs: 0 },
    interruptions: hasBegun && interruptions,
    settings: !earlier && { ...setup, interruptions: null },
  };
}
