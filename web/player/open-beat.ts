import { timeOf } from '../../core/simulator/scenario/decision.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { statusOf } from '../../lessons/kit/source/open/status.ts';
import { nextTask } from '../worker.ts';
import type { BeatBookmark, BeatPress, BeatSource, BeatStatus } from './beat-source.ts';
import { exploreLinkOf, hashOf, openPlay } from './link.ts';
import { newsOf } from './news.ts';
import { OpenRunSource } from './open-run.ts';
import { openStatus } from './open-status.ts';
import type { RunEvent, RunFrame } from './run-source.ts';

interface Opening {
  /** From a play's link. */
  query?: string | undefined;
  /** The clock waits for the reader. */
  isAtRest?: boolean;
}

/** The longest that opening a link blocks the page. */
const sliceMs = 30;

/** A link that can't be replayed opens the beat afresh, and becomes its `problem`. */
export async function openBeat(primer: Primer, beat: PosterBeat, opening: Opening = {}): Promise<OpenBeat> {
  try {
    const { play, atMs } = openPlay(primer, beat, opening.query ?? '');
    for (let sinceMs = performance.now(); !play.approach(atMs);) {
      if (performance.now() - sinceMs < sliceMs) continue;
      await nextTask();
      sinceMs = performance.now();
    }
    return new OpenBeat(play, beat, opening);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return new OpenBeat(new BeatPlay(primer, beat), beat, opening, `This link can’t be replayed. ${error.message}`);
  }
}

/** A primer's beat: an open run with controls, goals and perhaps a question. */
class OpenBeat extends OpenRunSource implements BeatSource {
  readonly #beat: PosterBeat;
  #isAtRest: boolean;
  linkProblem: string | undefined;
  #hasAnswered = false;

  constructor(play: BeatPlay, beat: PosterBeat, { isAtRest = false }: Opening, problem?: string) {
    super(play);
    this.#beat = beat;
    this.#isAtRest = isAtRest;
    this.linkProblem = problem;
    // A link may open after the press whose outcome the question asks about.
    const hasPressed = play.ownDecisions.map(timeOf).some((atMs) => play.progress.sinceMs <= atMs && atMs < play.nowMs);
    this.#hasAnswered = hasPressed && this.status().isAsking;
  }

  override open(): RunEvent {
    return this.#isAtRest || this.status().isAsking ? { type: 'blocked' } : super.open();
  }

  override frame(isStill: boolean): RunFrame {
    return { ...super.frame(isStill), news: () => newsOf(this.play, this.#beat.chart) };
  }

  override advance(screenMs: number): RunEvent | undefined {
    const event = super.advance(screenMs);
    return event && this.#unlessAsking(event);
  }

  /** Before the first press, there is no step to report. */
  override settle(): RunEvent {
    const event = super.settle();
    return this.play.ownDecisions.length > 0 ? event : { type: 'blocked' };
  }

  override skip(): RunEvent {
    return this.#unlessAsking(super.skip());
  }

  override restart(): RunEvent {
    this.#isAtRest = false;
    this.linkProblem = undefined;
    return super.restart();
  }

  status(): BeatStatus {
    const status = openStatus(this.#beat, statusOf(this.play), this.#hasAnswered);
    return { ...status, problem: this.linkProblem ?? status.problem };
  }

  press(press: BeatPress): RunEvent | undefined {
    const { play } = this;
    this.linkProblem = undefined;
    // A reader who presses something else goes on without a prediction.
    this.#hasAnswered ||= this.status().isAsking;
    if (press.is === 'showMe') {
      if (!play.script) play.showMe();
      return { type: 'started' };
    }
    if (press.is === 'conclude') return this.#conclude();
    if (press.is !== 'control') return play.script || !statusOf(play).needed ? { type: 'pressed' } : undefined;
    play.press({ control: press.id, value: press.value });
    // A call would otherwise be hidden in its sender.
    if (press.isPaused && play.primer.controls[press.id]!.is === 'button') play.step();
    return { type: 'pressed' };
  }

  bookmark(): BeatBookmark {
    return { hash: hashOf(this.play), explore: exploreLinkOf(this.play) };
  }

  /** Makes the remaining moves of “Show me” at once. */
  #conclude(): RunEvent {
    const { play } = this;
    this.#hasAnswered = true;
    if (!play.script) play.showMe();
    for (let left = this.#beat.goals.length; left > 0; left--) play.skipToGoal();
    return { type: 'blocked' };
  }

  #unlessAsking(event: RunEvent): RunEvent {
    return this.status().isAsking ? { type: 'blocked' } : event;
  }
}
