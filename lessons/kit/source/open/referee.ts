import { instantAt, setValue, valueAt, type Track } from '../../../../core/pictures/stage/track.ts';
import { tickMs } from '../../../../core/simulator/play/replay.ts';
import type { Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import type { Feed } from '../../../../core/trace/feed.ts';
import type { BeatMoment, Primer } from './primer.ts';
import type { LiveBeat, BeatReply } from '../../story/live-beats.ts';

/** Goals are judged at a play's ticks, so that the frame rate can't change a verdict. */
export const nextOnGrid = (afterMs: number): number => (Math.floor(afterMs / tickMs) + 1) * tickMs;

export interface GoalProgress {
  /** How many goals are met at the cursor, and since when. */
  met: number;
  sinceMs: number;
  /** With its numbers filled in. */
  reply?: (BeatReply & { atMs: number; isMiss: boolean }) | undefined;
}

/** Follows one run of a beat, and notes when each goal is met. */
export class Referee {
  readonly metMs: number[] = [];
  readonly facts: unknown;
  /** The reply to the last goal or to a miss, and the run's own numbers at that instant. */
  ending: { reply: BeatReply; atMs: number; numbers: Map<string, number | string> } | undefined;
  readonly #primer: Primer;
  readonly #beat: LiveBeat;
  readonly #momentAt: (nowMs: number, sinceMs: number) => BeatMoment;
  /** The conditions that are also needed after a rewind. */
  readonly #tracks = new Map<string, Track<boolean>>();
  readonly #startMs: number;

  constructor(
    feed: Feed,
    { primer, beat, scenario }: { primer: Primer; beat: LiveBeat; scenario: Scenario },
    momentAt: (nowMs: number, sinceMs: number) => BeatMoment,
  ) {
    const { startMs = 0, controls, restsWhen } = primer.beats[beat.id]!;
    this.#primer = primer;
    this.#beat = beat;
    this.#momentAt = momentAt;
    this.#startMs = startMs;
    for (const name of [restsWhen, ...controls.map((id) => primer.controls[id]!.disabledWhen)])
      if (name) this.#tracks.set(name, []);
    this.facts = primer.watch(feed, scenario, beat.id);
  }

  /** @param nowMs how far the run has got. */
  holds(condition: string, nowMs: number, sinceMs = this.sinceMs): boolean {
    return this.#primer.conditions[condition]!(this.facts, this.#momentAt(nowMs, sinceMs));
  }

  /** @param nowMs how far the run has got. */
  number(name: string, nowMs: number, sinceMs = this.sinceMs): number | string {
    return this.#primer.numbers![name]!(this.facts, this.#momentAt(nowMs, sinceMs));
  }

  /** Looks up a control's `disabledWhen` or the beat's `restsWhen`, at any instant so far. */
  held(condition: string | undefined, atMs: number): boolean {
    return condition !== undefined && (valueAt(this.#tracks.get(condition)!, instantAt(atMs)) ?? false);
  }

  /** When the current goal was set, or the last one. */
  get sinceMs(): number {
    return this.metMs[Math.min(this.metMs.length, this.#beat.goals.length - 1) - 1] ?? this.#startMs;
  }

  judge(atMs: number): void {
    if (atMs <= this.#startMs) return;
    const fits = ({ when }: Pick<BeatReply, 'when'>) => when === undefined || this.holds(when, atMs);
    for (const [when, track] of this.#tracks) setValue(track, { atMs, seq: atMs }, fits({ when }));
    const { goals, replies } = this.#beat;
    const goal = goals[this.metMs.length];
    if (!goal || this.ending) return;
    const miss = goal.misses.find(fits);
    if (!miss && fits(goal)) this.metMs.push(atMs);
    const reply = this.metMs.length === goals.length ? replies.find(fits) : miss;
    if (!reply) return;
    const own = reply.quotes.filter((name) => !name.includes('/'));
    this.ending = { reply, atMs, numbers: new Map(own.map((name) => [name, this.number(name, atMs)])) };
  }
}
