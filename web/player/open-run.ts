import { liveStrip } from '../../core/pictures/strip/live-strip.ts';
import { timeOf } from '../../core/simulator/scenario/decision.ts';
import type { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { newsOf } from './news.ts';
import type { RunEvent, RunFrame, RunSource } from './run-source.ts';
import { looksTheSameAt, type StripFrame } from './strip-frame.ts';

/** How long “Show me” stays where the clock would wait for the reader. */
const lingerMs = 1500;
/** How far a skip goes where no goal is in sight. */
const skipMs = 4000;

/** A run that is simulated as it plays. */
export class OpenRunSource implements RunSource {
  readonly play: BeatPlay;
  #strip: StripFrame | undefined;

  constructor(play: BeatPlay) {
    this.play = play;
  }

  open(): RunEvent {
    const { restsWhen, opening } = this.play.setup;
    return { type: opening || (restsWhen !== undefined && this.play.holds(restsWhen)) ? 'blocked' : 'started' };
  }

  frame(isStill: boolean): RunFrame {
    const { stage, nowMs: atMs } = this.play;
    return {
      stage,
      position: { atMs, isStill },
      atMs,
      strip: () => this.#stripFrame(isStill),
      news: () => newsOf(this.play, undefined),
    };
  }

  advance(screenMs: number): RunEvent | undefined {
    const { play } = this;
    const wasAtRest = play.isAtRest;
    play.advance(screenMs);
    play.prepare();
    if (play.isAtStop && play.script) return { type: 'sentenceReached', readingMs: lingerMs };
    return play.isAtStop || play.isOver || (play.isAtRest && !wasAtRest) ? { type: 'blocked' } : undefined;
  }

  settle(): RunEvent {
    this.play.skipToGoal();
    return { type: 'moved' };
  }

  step(by: 1 | -1): RunEvent {
    this.play.step(by);
    return { type: 'moved' };
  }

  skip(): RunEvent {
    const { play } = this;
    if (play.script) play.skipToGoal();
    else play.advance(skipMs);
    return play.isAtStop && !play.script ? { type: 'blocked' } : { type: 'sentenceReached', readingMs: lingerMs };
  }

  /** The reader may want to do something else from there, so the next press starts the clock. */
  seek(atMs: number): RunEvent {
    this.play.seek(Math.max(0, Math.min(Math.round(atMs), this.play.headMs)));
    return { type: 'blocked' };
  }

  restart(): RunEvent {
    this.play.restart();
    return this.open();
  }

  prepare(): boolean {
    return this.play.prepare();
  }

  #stripFrame(isStill: boolean): StripFrame {
    if (isStill || !this.#strip || !looksTheSameAt(this.#strip, this.play.nowMs)) this.#strip = stripOf(this.play);
    return this.#strip;
  }
}

export function stripOf({ strip, nowMs, headMs, decisions, ghost }: BeatPlay): StripFrame {
  const pressesMs = decisions.map(timeOf);
  const view = { nowMs, headMs, pressesMs, ghost: ghost && { label: ghost.setup.title, strip: ghost.strip } };
  return { strip: liveStrip(strip, view), nowMs };
}
