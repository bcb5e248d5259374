import { prefersReducedMotion } from 'svelte/motion';
import { type Pacing, pacingOf } from '../../../core/frame/stage/pacing.ts';
import type { Take } from '../../../lessons/kit/source/finished/take.ts';

/** What playback does at a stop: wait for the reader, pause for long enough to read, or hurry on. */
export type StopMode = 'waits' | 'pauses' | 'hurries';

const readingMsPerWord = 230;
/** The share of a sentence's reading time that passes before anything moves. */
const leadShare = 0.3;
const shortestPauseMs = 500;
const hurriedRate = 1.8;

/** The reader's position in one take. It plays in segments, each from a sentence to its stop. Times are on screen, unless named `atMs`. */
export class Playback {
  readonly take: Take;
  readonly pacing: Pacing;
  cursorMs = $state(0);
  /** The current segment; -1 before the first. */
  segment = $state(-1);
  /** How many segments have begun. Their sentences stay after a rewind. */
  begun = $state(0);
  isPlaying = $state(false);
  /** The end has been reached once. */
  isFinished = $state(false);
  /** The reader is stepping or dragging. */
  isManual = $state(false);
  readonly #mode: StopMode;
  readonly #startMs: number;
  readonly #endsMs: number[];
  #leadMs = 0;
  #pauseMs = 0;

  constructor(take: Take, speed: number | undefined, mode: StopMode) {
    this.take = take;
    this.pacing = pacingOf(take.stage, speed);
    this.#mode = mode;
    this.cursorMs = this.#startMs = this.pacing.screenMsAt(take.from);
    const stopsMs = take.stops.map((stop) => Math.max(this.#startMs, this.pacing.screenMsAt(stop)));
    this.#endsMs = [...stopsMs.slice(0, -1), Math.max(this.#startMs, ...stopsMs, this.pacing.screenMsAt(take.until))];
  }

  get atMs(): number {
    return this.pacing.atMs(this.cursorMs);
  }

  get endMs(): number {
    return this.#endsMs.at(-1)!;
  }

  /** From 0 to 1. */
  get progress(): number {
    return this.begun / this.#endsMs.length;
  }

  get isAtStop(): boolean {
    return this.cursorMs >= (this.#endsMs[this.segment] ?? 0);
  }

  /** Plays to the next stop, or again from the start. @param isPrompt the reader has pressed something, and expects it to act at once. */
  play(isPrompt = false): void {
    if (this.isAtStop && this.segment === this.#endsMs.length - 1) {
      if (!this.isFinished) return this.finish();
      [this.cursorMs, this.segment] = [this.#startMs, -1];
    }
    if (this.isAtStop) this.#enter(this.segment + 1);
    [this.isPlaying, this.isManual] = [true, false];
    const readingMs = this.#mode === 'hurries' ? 0 : readingMsOf(this.take.stops[this.segment]?.html);
    const movingMs = this.#endsMs[this.segment]! - this.cursorMs;
    this.#leadMs = isPrompt ? 0 : leadShare * readingMs;
    const pauses = this.#mode === 'pauses' && readingMs > 0;
    this.#pauseMs = pauses ? Math.max(shortestPauseMs, readingMs - this.#leadMs - movingMs) : 0;
    if (prefersReducedMotion.current) this.#reachStop();
  }

  toggle(): void {
    if (this.isPlaying) this.isPlaying = false;
    else this.play(true);
  }

  /** Cuts the current segment short, and plays the next one if there is one. */
  next(): void {
    if (this.isPlaying) this.#reachStop();
    if (!this.isFinished) this.play();
  }

  tick(elapsedMs: number): void {
    const rate = this.#mode === 'hurries' ? hurriedRate : 1;
    if (this.#leadMs > 0) this.#leadMs -= elapsedMs;
    else if (!this.isAtStop) this.cursorMs = Math.min(this.#endsMs[this.segment]!, this.cursorMs + rate * elapsedMs);
    else if (this.#pauseMs > 0) this.#pauseMs -= elapsedMs;
    else {
      this.#reachStop();
      if (this.#mode !== 'waits' && this.segment < this.#endsMs.length - 1) this.play();
    }
  }

  finish(): void {
    this.#enter(this.#endsMs.length - 1);
    this.#reachStop();
  }

  step(by: 1 | -1): void {
    this.#moveTo(this.pacing.stepFrom(this.cursorMs, by));
  }

  seek(atMs: number): void {
    this.#moveTo(this.pacing.screenMsAt({ atMs }));
  }

  #moveTo(cursorMs: number): void {
    if (cursorMs >= this.endMs) return this.finish();
    [this.cursorMs, this.isPlaying, this.isManual] = [cursorMs, false, true];
    this.#enter(this.#endsMs.findIndex((endMs) => endMs >= cursorMs));
  }

  #enter(segment: number): void {
    this.segment = segment;
    this.begun = Math.max(this.begun, segment + 1);
  }

  #reachStop(): void {
    [this.cursorMs, this.isPlaying, this.isManual] = [this.#endsMs[this.segment]!, false, false];
    this.isFinished ||= this.segment === this.#endsMs.length - 1;
  }
}

function readingMsOf(html = ''): number {
  const text = html.replace(/<span popover.*?<\/span>|<.*?>/g, '');
  return readingMsPerWord * (text.match(/\S+/g)?.length ?? 0);
}
