import { prefersReducedMotion } from 'svelte/motion';
import type { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import type { Press } from '../../lessons/kit/source/open/controls.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import type { GoalProgress } from '../../lessons/kit/source/open/referee.ts';
import type { PlayFrame, PlayStatus } from '../../lessons/kit/source/open/status.ts';
import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';

type Engine = typeof import('./simulator.ts');

interface Opening {
  /** From a play's link. */
  query?: string | undefined;
  /** The clock waits for the reader. */
  isAtRest?: boolean;
}

const fastSpeed = 4;
/** How long “Show me” stays where the clock would wait for the reader. */
const lingerMs = 1500;
/** The longest that opening a link blocks the page. */
const sliceMs = 30;

/** Importing it again would take a task, and the next beat would be blank for a frame. */
let loadingEngine: Promise<Engine> | undefined;

/** A beat's play as reactive state. Whatever the reader does before the simulator has loaded is done when it arrives. */
export class Player {
  readonly beat: PosterBeat;
  /** `waiting`: until the reader presses a control. `paused`: until they press Play. */
  clock = $state<'running' | 'waiting' | 'paused'>('waiting');
  isFast = $state(false);
  frame = $state.raw<PlayFrame>();
  engine = $state.raw<Engine>();
  status: PlayStatus;
  /** The index of the reader's prediction; -1 if they went on without one. */
  answer = $state<number>();
  /** A link or a download that didn't work. */
  problem = $state('');
  /** The reader is waiting for the simulator, or for a link to replay. */
  isAwaited = $state(false);
  readonly #loadPrimer: () => Promise<Primer>;
  readonly #opening: Opening;
  readonly #early: ((play: BeatPlay) => void)[] = [];
  #loading: Promise<void> | undefined;
  #lingersMs = 0;

  constructor(beat: PosterBeat, loadPrimer: () => Promise<Primer>, opening: Opening = {}) {
    this.beat = beat;
    this.status = $state.raw(beat.status);
    this.#loadPrimer = loadPrimer;
    this.#opening = opening;
  }

  get progress(): GoalProgress {
    return this.status.progress;
  }

  get isAsking(): boolean {
    return this.answer === undefined && this.beat.ask?.after === this.progress.met && !this.progress.reply;
  }

  get isDone(): boolean {
    return this.progress.met === this.beat.goals.length;
  }

  /** Links to this moment: the fragment of the primer's page, and Explore's address within the site. */
  get links(): { hash: string; explore: string } | undefined {
    const { frame, engine } = this;
    return frame && engine && { hash: engine.hashOf(frame.play), explore: engine.exploreLinkOf(frame.play) };
  }

  /** Loads the simulator, once. A failure becomes the `problem`. */
  load(): Promise<void> {
    return (this.#loading ??= Promise.all([(loadingEngine ??= import('./simulator.ts')), this.#loadPrimer()]).then(
      ([engine, primer]) => this.#start(engine, primer),
      () => void (this.problem = 'The simulator didn’t load. Check your connection, and reload the page.'),
    ));
  }

  press(press: Press): void {
    this.#change((play) => {
      if (this.isAsking) this.answer = -1;
      play.press(press);
      // A call would otherwise be hidden in its sender.
      if (this.clock === 'paused' && play.primer.controls[press.control]!.is === 'button') play.step();
      this.#wake();
    });
  }

  predict(answer: number): void {
    this.answer = answer;
    this.#change((play) => (play.script || !this.status.needed) && this.#wake());
  }

  /** Plays the remaining goals. If they are playing already, or motion is reduced, it skips to the next one. */
  showMe(): void {
    this.#change((play) => {
      const skips = prefersReducedMotion.current || (play.script && this.clock === 'running');
      if (this.isAsking) this.answer = -1;
      if (!play.script) play.showMe();
      if (skips) play.skipToGoal();
      else this.clock = 'running';
    });
  }

  togglePause(): void {
    this.#change(() => (this.clock = this.clock === 'running' ? 'paused' : 'running'));
  }

  toggleFast(): void {
    this.#change((play) => {
      if (prefersReducedMotion.current && this.clock !== 'running') return play.advance(fastSpeed * 1000);
      this.isFast = !this.isFast;
      this.clock = 'running';
    });
  }

  step(by: 1 | -1): void {
    this.#change((play) => {
      play.step(by);
      this.clock = 'paused';
    });
  }

  seek(toMs: number): void {
    this.#change((play) => {
      play.seek(toMs);
      this.#wait();
    });
  }

  restart(): void {
    this.#change((play) => {
      play.restart();
      this.#begin(play);
    });
  }

  /** Call on every frame while the clock is running. */
  tick(elapsedMs: number): void {
    const { play } = this.frame!;
    if (play.script && play.isAtStop && (this.#lingersMs += elapsedMs) < lingerMs) return;
    this.#lingersMs = 0;
    const wasAtRest = play.isAtRest;
    play.advance(elapsedMs * (this.isFast ? fastSpeed : 1));
    play.prepare();
    this.#show(play);
    if ((play.isAtRest && !wasAtRest) || play.isOver) this.#wait();
  }

  async #start(engine: Engine, primer: Primer): Promise<void> {
    let play: BeatPlay;
    try {
      const linked = engine.openPlay(primer, this.beat, this.#opening.query ?? '');
      play = linked.play;
      for (let sinceMs = performance.now(); !play.approach(linked.atMs);) {
        if (performance.now() - sinceMs < sliceMs) continue;
        this.isAwaited = true;
        await new Promise((resolve) => setTimeout(resolve));
        sinceMs = performance.now();
      }
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.problem = `This link can’t be replayed. ${error.message}`;
      play = new engine.BeatPlay(primer, this.beat);
    }
    this.engine = engine;
    this.isAwaited = false;
    this.#begin(play, this.#opening.isAtRest);
    for (const change of this.#early.splice(0)) this.#change(change);
  }

  #begin(play: BeatPlay, isAtRest = false): void {
    this.#show(play);
    const isIdle = play.setup.restsWhen !== undefined && play.holds(play.setup.restsWhen);
    this.clock = prefersReducedMotion.current ? 'paused' : isAtRest || isIdle || this.isAsking ? 'waiting' : 'running';
  }

  #change(change: (play: BeatPlay) => void): void {
    if (!this.frame) {
      this.#early.push(change);
      this.isAwaited = true;
      return void this.load();
    }
    this.problem = '';
    change(this.frame.play);
    this.#show(this.frame.play);
  }

  #show(play: BeatPlay): void {
    const hasMoved = play.nowMs !== this.frame?.atMs;
    const status = this.engine!.statusOf(play);
    if (status.progress.met !== this.progress.met || this.clock !== 'running') this.isFast = false;
    if (JSON.stringify(status) !== JSON.stringify(this.status)) this.status = status;
    if (hasMoved && play.isAtStop && (!play.script || this.isAsking)) this.#wait();
    // A picture that stands still shows no transition halfway.
    this.frame = {
      play,
      atMs: play.nowMs,
      isStill: prefersReducedMotion.current || this.clock !== 'running' || play.isAtStop,
    };
  }

  #wait(): void {
    if (this.clock === 'running') this.clock = 'waiting';
    this.isFast = false;
  }

  #wake(): void {
    if (this.clock === 'waiting') this.clock = 'running';
  }
}
