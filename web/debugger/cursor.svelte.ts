import { untrack } from 'svelte';
import type { StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import type { Instant } from '../../core/pictures/stage/track.ts';
import { Player } from '../player/player.svelte.ts';
import type { RunEvent } from '../player/run-source.ts';
import { SteppedRun } from './stepped-run.ts';

/** The reader's place in a run, which the debugger's views share. Each new run gets a player, at the same step. */
export class Cursor {
  /** Whether screen readers are told the sentence of each step that the cursor reaches. */
  isAnnounced = $state(true);
  readonly #stage: Stage;
  #latestRun: SteppedRun | undefined;
  readonly player = $derived.by(() => this.#playerOf(this.#stage));
  readonly position = $derived(this.player.frame!.position as StagePosition);
  /** Like `atMs`, but it moves smoothly while a step plays. */
  readonly movingMs = $derived(this.player.frame!.atMs);
  // The position changes at every frame of an animation, and these don't.
  readonly step = $derived(this.position.step);
  readonly #current = $derived.by(() => this.#stage.steps[this.step]!);
  readonly atMs = $derived(this.position.progress === undefined ? this.movingMs : this.#current.atMs);
  readonly #isOnStep = $derived(this.position.atMs === undefined && this.atMs === this.#current.atMs);
  readonly #seq = $derived(this.#isOnStep ? this.#current.seq : (this.position.seq ?? Infinity));
  readonly isPlaying = $derived(this.player.isPlaying);

  constructor(stageOf: () => Stage) {
    this.#stage = $derived(stageOf());
  }

  get now(): Instant {
    return { atMs: this.atMs, seq: this.#seq };
  }

  get lastStep(): number {
    return this.#stage.steps.length - 1;
  }

  get isAtStart(): boolean {
    return this.step === 0 && this.#isOnStep;
  }

  readonly go = (step: number): void => this.restAt({ step });

  /** @param seq the last record at that time that has happened; by default, all have. */
  readonly seek = (atMs: number, seq?: number): void => this.#move((run) => run.seek(atMs, seq));

  restAt(position: StagePosition): void {
    this.#move((run) => run.restAt(position));
  }

  /** Ends any playback on the current step. A cursor that rests between two steps stays there. */
  pause(): void {
    if (this.isPlaying || this.player.state === 'stepping') this.go(this.step);
  }

  /** An effect that moves the cursor mustn't come to depend on it. */
  #move(action: (run: SteppedRun) => RunEvent): void {
    untrack(() => this.player.act(action));
  }

  #playerOf(stage: Stage): Player<SteppedRun> {
    const run = new SteppedRun(stage);
    run.restAt({ step: this.#latestRun?.currentStep ?? 0 });
    this.#latestRun = run;
    return untrack(() => {
      const player = new Player<SteppedRun>();
      void player.load(run);
      return player;
    });
  }
}
