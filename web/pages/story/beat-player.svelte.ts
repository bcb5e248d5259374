import { prefersReducedMotion } from 'svelte/motion';
import type { ReaderPick, StagedBeat, StoryOption } from '../../../lessons/kit/story/story.ts';
import { failureMessage } from '../../worker.ts';
import { Playback, type StopMode } from './playback.svelte.ts';
import type { TakeSource } from './takes.ts';

/**
 * A beat on the stage, in the reader's hands. Each press gets a new take. Runs are deterministic, so a fault that ends at
 * the cursor leaves the past as it was, and playback goes on from there.
 */
export class BeatPlayer {
  readonly beat: StagedBeat;
  pick = $state.raw<ReaderPick>({});
  playback = $state.raw<Playback>();
  isLoading = $state(false);
  failure = $state('');
  #seenBefore = $state.raw<ReaderPick[]>([]);
  readonly #source: TakeSource;

  constructor(beat: StagedBeat, source: TakeSource) {
    this.beat = beat;
    this.#source = source;
  }

  get isTouched(): boolean {
    return (this.pick.option ?? this.pick.value) !== undefined;
  }

  /** It has controls, and the reader hasn't used them. */
  get isWaiting(): boolean {
    const { options, slider } = this.beat.script;
    return (options.length > 0 || slider !== undefined) && !this.isTouched;
  }

  get isFinished(): boolean {
    return !this.isWaiting && !this.isLoading && this.playback?.isFinished === true;
  }

  /** The reader's fault is active, and they can end it. */
  get isHolding(): boolean {
    const { take, atMs = 0, isFinished } = this.playback ?? {};
    if (!take?.held || isFinished || this.isLoading || this.pick.heldMs !== undefined) return false;
    return atMs >= take.held.fromMs && atMs < take.held.toMs;
  }

  /** The picks that have played to their end. */
  get seen(): ReaderPick[] {
    return this.isFinished && this.isTouched ? [...this.#seenBefore, this.pick] : this.#seenBefore;
  }

  hasSeen(option: string | undefined): boolean {
    return this.seen.some((pick) => pick.option === option);
  }

  /** @param plays otherwise the beat is shown at rest. */
  async open(plays: boolean): Promise<void> {
    if (this.isTouched) return this.playback?.finish();
    const playback = await this.#load({});
    if (plays || this.isWaiting) playback?.play();
    else playback?.finish();
  }

  /** Simulates what the reader is likely to ask for. A failure is reported if they do. */
  async prepare(isWanted: () => boolean): Promise<void> {
    const { script } = this.beat;
    for (const pick of [{}, ...script.options.map(({ id }) => ({ option: id }))])
      if (isWanted()) await this.#source(script, pick).catch(() => undefined);
  }

  press({ id, knobs }: StoryOption): void {
    const { atMs = 0, take } = this.playback ?? {};
    const resetsSlider = (this.beat.script.slider?.knob ?? '') in knobs || this.beat.kind === 'remedies';
    if (this.isHolding && this.pick.option === id)
      void this.#try({ ...this.pick, heldMs: atMs - take!.held!.fromMs }, atMs);
    else void this.#try({ option: id, value: resetsSlider ? undefined : this.pick.value });
  }

  slide(value: number): void {
    void this.#try({ option: this.pick.option, value });
  }

  /** What the reader should see before going on: the beat's answer, and in their turn a second run to compare it with. */
  get missing(): ReaderPick | undefined {
    const { kind, script } = this.beat;
    const { options, slider, shown } = script;
    if (this.isWaiting) return shown;
    if (kind !== 'remedies' && kind !== 'your-turn') return undefined;
    if (options.length > 0 && !this.hasSeen(shown.option)) return shown;
    if (kind === 'remedies' || this.seen.length > 1) return undefined;
    const others: ReaderPick[] = [
      ...options.map(({ id }) => ({ option: id })),
      shown,
      ...(slider?.steps.map(({ value }) => ({ value })) ?? []),
    ];
    return others.find(({ option, value }) => option !== this.pick.option || value !== this.pick.value);
  }

  showMe(): void {
    void this.#try({ ...this.missing });
  }

  /** @param fromMs where to go on, if the new run is the same as the current one until then. */
  async #try(pick: ReaderPick, fromMs?: number): Promise<void> {
    const playback = await this.#load(pick);
    if (!playback) return;
    if (fromMs !== undefined) playback.seek(fromMs);
    if (prefersReducedMotion.current) {
      if (pick.value !== undefined) playback.finish();
      // Without a stop, the fault would be over before the reader could end it.
      const { held, stops } = playback.take;
      if (held && stops.length === 0 && pick.heldMs === undefined && !playback.isFinished)
        return playback.seek(held.fromMs + 1);
    }
    if (!playback.isFinished) playback.play(true);
  }

  /** @returns undefined if it fails, or a later pick overtakes it. */
  async #load(pick: ReaderPick): Promise<Playback | undefined> {
    this.#seenBefore = this.seen;
    [this.pick, this.isLoading, this.failure] = [pick, true, ''];
    if (this.playback) this.playback.isPlaying = false;
    try {
      const take = await this.#source(this.beat.script, pick);
      if (this.pick === pick) return (this.playback = new Playback(take, this.beat.script.speed, this.#stopMode(pick)));
    } catch (error) {
      this.failure = failureMessage(error);
    } finally {
      if (this.pick === pick) this.isLoading = false;
    }
    return undefined;
  }

  #stopMode({ value, heldMs }: ReaderPick): StopMode {
    const { kind, number, script } = this.beat;
    if ((value !== undefined && this.seen.length > 0) || (heldMs !== undefined && script.stops.length === 0))
      return 'hurries';
    return kind === 'ask' || (kind === 'watch' && number !== 0) ? 'waits' : 'pauses';
  }
}
