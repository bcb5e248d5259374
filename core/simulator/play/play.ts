/** A run that a reader acts on while it goes. Actions become ordinary decisions, so `simulate` reproduces every play. */
import { formatDecision, isSameFault, longestPlayMs, matchHeals, parseDecision, timeOf } from '../scenario/decision.ts';
import type { Decision, TimedDecision } from '../scenario/decision.ts';
import type { UntimedFault } from '../scenario/faults.ts';
import { Replay, type ReplaySetup } from './replay.ts';

export { longestPlayMs };
export const maxPlayDecisions = 1000;
/** How far the cursor can go back from the head without a rerun from the start. */
export const rewindMs = 40_000;
/** A run can't be copied or reversed, so spare runs follow the head at these distances. */
const spareLagsMs = [1, 0.75, 0.5, 0.25].map((share) => share * rewindMs);
/** In records: a millisecond or two. */
const sliceSize = 200;

export type PlayAction = { type: 'turn'; knob: string; value: number } | { type: 'begin' | 'end'; fault: UntimedFault };

export interface PlaySetup<View> extends ReplaySetup<View> {
  /** Those of an earlier play. */
  decisions?: readonly Decision[] | undefined;
  /** The cursor's first and earliest position. */
  startMs?: number | undefined;
}

const tooLong = `A play lasts at most ${longestPlayMs / 60_000} minutes.`;
const tooMany = `A play has at most ${maxPlayDecisions} actions.`;

export class Play<View> {
  readonly #setup: PlaySetup<View>;
  #decisions: readonly TimedDecision[];
  #nowMs = 0;
  #head: Replay<View>;
  /** The earliest first. */
  #spares: Replay<View>[] = [];

  /** @throws {RangeError} with a one-line message, if the decisions are beyond a limit or aren't those of a play. */
  constructor(setup: PlaySetup<View>) {
    this.#setup = setup;
    this.#decisions = playable(setup.decisions ?? []);
    this.#head = new Replay(setup);
    this.seek(0);
  }

  /** The cursor, in whole milliseconds. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** How far the view has been simulated. */
  get headMs(): number {
    return this.#head.nowMs;
  }

  /** Replaced by acting in the past, and by going back more than `rewindMs`. */
  get view(): View {
    return this.#head.view;
  }

  /** In order of time, including those after the cursor. */
  get decisions(): readonly TimedDecision[] {
    return this.#decisions;
  }

  /** The decisions of a finished run that equals this play up to its head, for Explore and the command line. */
  get finished(): Decision[] {
    return [{ type: 'end', atMs: this.headMs }, ...this.#decidedBy(this.headMs)];
  }

  /** Why no action is possible at the cursor, if none is. */
  get limit(): string | undefined {
    if (this.#nowMs >= longestPlayMs) return tooLong;
    const last = this.#decisions[maxPlayDecisions - 1];
    return last && timeOf(last) <= this.#nowMs ? tooMany : undefined;
  }

  seek(toMs: number): void {
    this.approach(toMs, Infinity);
  }

  /** Does one slice of a `seek`, and leaves the cursor where that ends. @returns whether it has arrived. */
  approach(toMs: number, budget = sliceSize): boolean {
    const targetMs = Math.min(longestPlayMs, Math.max(this.#setup.startMs ?? 0, Math.round(toMs)));
    if (targetMs < this.headMs - rewindMs) this.#fallBack(targetMs);
    if (targetMs >= this.headMs) this.#head.advanceTo(targetMs, this.#decisions, budget);
    this.#nowMs = Math.min(targetMs, this.headMs);
    return this.#nowMs === targetMs;
  }

  /**
   * Does one slice of the optional work that makes acting after a rewind fast.
   * Limitation: a rewind to before every spare run, as just after another long one, makes `act` simulate from the start.
   *
   * @returns false if there was nothing to do.
   */
  prepare(): boolean {
    const targetsMs = spareLagsMs
      .map((lagMs) => Math.floor((this.headMs - lagMs) / 1000) * 1000)
      .filter((ms) => ms > 0);
    if (this.#spares.length < targetsMs.length) {
      this.#spares.unshift(new Replay(this.#setup));
      return true;
    }
    // The earliest goes first, because it serves any rewind.
    const index = targetsMs.findIndex((ms, at) => this.#spares[at]!.nowMs < ms);
    this.#spares[index]?.advanceTo(targetsMs[index]!, this.#decisions, sliceSize);
    this.#spares.sort((a, b) => a.nowMs - b.nowMs);
    return index >= 0;
  }

  /**
   * Acts one millisecond after the cursor, and moves there. Whatever came after the cursor is dropped.
   * @returns false, having done nothing, at a `limit` or if the action would have no effect.
   */
  act(action: PlayAction): boolean {
    if (this.limit !== undefined || !this.#hasEffect(action)) return false;
    const atMs = this.#nowMs + 1;
    this.#decisions = [...this.#decidedBy(this.#nowMs), decisionFor(action, atMs)];
    if (this.#nowMs < this.headMs) this.#fallBack(this.#nowMs);
    this.seek(atMs);
    // A process that is killed while frozen doesn't come back frozen.
    if (action.type === 'begin' && action.fault.type === 'kill')
      this.act({ type: 'end', fault: { type: 'pause', process: action.fault.process } });
    return true;
  }

  /** Whether a fault has begun at the cursor, and can be ended. */
  isActive(fault: UntimedFault): boolean {
    const { open } = matchHeals(this.#setup.scenario.faults, this.#decidedBy(this.#nowMs));
    return open.some((other) => other.fromMs <= this.#nowMs && isSameFault(other, fault));
  }

  #hasEffect(action: PlayAction): boolean {
    if (action.type === 'turn') return true;
    const { type, fault } = action;
    if (type === 'end') return this.isActive(fault);
    return (
      !this.isActive(fault) && !(fault.type === 'pause' && this.isActive({ type: 'kill', process: fault.process }))
    );
  }

  #decidedBy(atMs: number): TimedDecision[] {
    return this.#decisions.filter((decision) => timeOf(decision) <= atMs);
  }

  /** Replaces the head by the latest run that hasn't passed this instant. */
  #fallBack(atMs: number): void {
    this.#spares = this.#spares.filter(({ nowMs }) => nowMs <= atMs);
    this.#head = this.#spares.pop() ?? new Replay(this.#setup);
  }
}

function decisionFor(action: PlayAction, atMs: number): TimedDecision {
  if (action.type === 'turn') return { type: 'turn', knob: action.knob, value: action.value, atMs };
  if (action.type === 'end') return { type: 'heal', fault: action.fault, atMs };
  // Going through the link form puts the fault's fields into the order that a replay records.
  return parseDecision(formatDecision({ type: 'fault', fault: { ...action.fault, fromMs: atMs } })) as TimedDecision;
}

function playable(decisions: readonly Decision[]): TimedDecision[] {
  const timed = decisions.flatMap((decision) => {
    if (
      'message' in decision ||
      (decision.type === 'fault' && decision.fault.toMs !== undefined) ||
      timeOf(decision) < 0
    )
      throw new RangeError(`"${formatDecision(decision)}" can’t be part of a play.`);
    if (timeOf(decision) > longestPlayMs) throw new RangeError(tooLong);
    return decision.type === 'end' ? [] : [decision];
  });
  if (timed.length > maxPlayDecisions) throw new RangeError(tooMany);
  return timed.sort((a, b) => timeOf(a) - timeOf(b));
}
