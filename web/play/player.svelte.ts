import { prefersReducedMotion } from 'svelte/motion';
import type { Interval } from '../../core/facts/steps.ts';
import { countUntil } from '../../core/frame/reading/timeline.ts';
import type { NarratedIndex } from '../../core/frame/narration/moments.ts';
import { idleOf, paceOf, type Pace, speedAt } from '../../core/frame/time/pace.ts';

/** The most time that one tick may cover, so that a tab that was asleep doesn't jump to the end. */
const longestTickMs = 100;
/** How often the picture changes during playback if the reader prefers reduced motion. */
const leapEveryMs = 1000;

export type Player = ReturnType<typeof createPlayer>;

/** The cursor in a run, and the ways to move it. Independent of what is drawn. */
export function createPlayer() {
  let index = $state.raw<NarratedIndex | null>(null);
  let atMs = $state(0);
  let playing = $state(false);
  /** The end of the run that this one is compared with, which may be later than its own. */
  let extendedMs = $state(0);
  /** Where Play was pressed. */
  let startMs = $state(0);
  let owedMs = 0;

  const moments = $derived(index?.moments ?? []);
  const endMs = $derived(Math.max(index?.endMs ?? 0, extendedMs));
  /** Intervals with nothing to see. None while comparing, since the other run may show something there. */
  const idle = $derived(index && extendedMs === 0 ? idleOf(index, endMs) : []);
  const decisiveMs = $derived(moments.filter(({ decisive }) => decisive).map((moment) => moment.atMs));
  /** The time before the first moment is paced as an interval of its own. */
  const pace = $derived(paceOf([...moments.slice(0, 1).map((moment) => moment.atMs), ...decisiveMs], endMs));
  const playback = $derived<Playback>({ endMs, idle, pace, stopsMs: stopsAfter(decisiveMs, startMs, endMs) });

  function seek(toMs: number): void {
    atMs = Math.min(endMs, Math.max(0, toMs));
  }

  /** Pauses at an instant. */
  function halt(toMs: number): void {
    playing = false;
    seek(toMs);
  }

  function load(next: NarratedIndex, toMs: number): void {
    index = next;
    halt(toMs);
  }

  function tick(onScreenMs: number): void {
    if (!playing || !index) return;
    owedMs += Math.min(onScreenMs, longestTickMs);
    const reducesMotion = prefersReducedMotion.current;
    if (reducesMotion && owedMs < leapEveryMs) return;
    const now = { atMs, playing };
    const next = reducesMotion ? leap(now, owedMs, playback, index.momentsMs) : advance(now, owedMs, playback);
    owedMs = 0;
    seek(next.atMs);
    playing = next.playing;
  }

  /** Pauses, and goes to the nearest instant in a direction, or to that end of the run if there is none. */
  function step(instants: readonly number[], direction: 1 | -1): void {
    const to = direction === 1 ? instants[countUntil(instants, atMs)] : instants.findLast((ms) => ms < atMs);
    halt(to ?? (direction === 1 ? endMs : 0));
  }

  return {
    get index() {
      return index;
    },
    get atMs() {
      return atMs;
    },
    get playing() {
      return playing;
    },
    get endMs() {
      return endMs;
    },
    get moment() {
      return index?.moments[countUntil(index.momentsMs, atMs) - 1];
    },
    load,
    seek,
    halt,
    tick,
    extend(toMs: number) {
      extendedMs = toMs;
    },
    play() {
      if (atMs >= endMs) atMs = 0;
      startMs = atMs;
      playing = true;
    },
    pause() {
      playing = false;
    },
    stepMoment(direction: 1 | -1) {
      step(index?.momentsMs ?? [], direction);
    },
    stepDecisive(direction: 1 | -1) {
      step(decisiveMs, direction);
    },
  };
}

export interface Playing {
  atMs: number;
  playing: boolean;
}

export interface Playback {
  endMs: number;
  pace: Pace;
  /** Stretches in which nothing visible happens, in ascending order; none by default. */
  idle?: readonly Interval[];
  /** Decisive instants; ascending. */
  stopsMs: readonly number[];
}

/** @returns the stops that are far enough from where playing began for the cursor to be seen moving. */
export function stopsAfter(stopsMs: readonly number[], startMs: number, endMs: number): number[] {
  return stopsMs.filter((stopMs) => stopMs > startMs + endMs / 200);
}

/** How long an idle stretch takes on screen at most. */
const idleOnScreenMs = 900;

/** @returns where the cursor is after `onScreenMs` of playing; it halts at the next decisive moment. */
export function advance({ atMs }: Playing, onScreenMs: number, playback: Playback): Playing {
  const { endMs, pace, idle = [], stopsMs } = playback;
  const gap = idle.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
  const speed = Math.max(speedAt(pace, atMs), gap ? (gap.toMs - gap.fromMs) / idleOnScreenMs : 0);
  // Stop at the end of an idle interval, so that its speed doesn't carry over.
  const next = Math.min(atMs + onScreenMs * speed, gap?.toMs ?? Infinity);
  const stop = stopsMs.find((stopMs) => stopMs > atMs && stopMs <= next);
  if (stop !== undefined) return { atMs: stop, playing: false };
  return next >= endMs ? { atMs: endMs, playing: false } : { atMs: next, playing: true };
}

/** Like `advance`, but for reduced motion: jumps from moment to moment. */
export function leap(now: Playing, onScreenMs: number, playback: Playback, momentsMs: readonly number[]): Playing {
  const far = advance(now, onScreenMs, playback);
  if (!far.playing) return far;
  const last =
    momentsMs.findLast((atMs) => atMs <= far.atMs && atMs > now.atMs) ?? momentsMs.find((atMs) => atMs > far.atMs);
  if (last === undefined) return { atMs: playback.endMs, playing: false };
  return { atMs: last, playing: !playback.stopsMs.includes(last) };
}

/** Calls `tick` on each frame with the elapsed time; a hidden tab gets no frames. @returns a function that stops it. */
export function keepTime(tick: (onScreenMs: number) => void): () => void {
  // A frame's timestamp can precede the call that requested it, so the first frame only starts the clock.
  let lastMs: number | null = null;
  let frame = requestAnimationFrame(function onFrame(nowMs) {
    if (lastMs !== null) tick(nowMs - lastMs);
    lastMs = nowMs;
    frame = requestAnimationFrame(onFrame);
  });
  return () => cancelAnimationFrame(frame);
}

/**
 * Handles playback keys: arrows step, space plays, and n and p go to the next and previous decisive moment.
 *
 * @returns whether the key was handled.
 */
export function handlePlaybackKey({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent, player: Player): boolean {
  if (ctrlKey || metaKey || altKey) return false;
  const element = target instanceof HTMLElement ? target : null;
  if (element?.closest('dialog, select, textarea, input:not([type="range"])')) return false;
  // Space belongs to the focused control.
  if (key === ' ' && element?.closest('button, a, summary, input[type="radio"]')) return false;
  const act = {
    ' ': () => (player.playing ? player.pause() : player.play()),
    ArrowRight: () => player.stepMoment(1),
    ArrowLeft: () => player.stepMoment(-1),
    n: () => player.stepDecisive(1),
    p: () => player.stepDecisive(-1),
    Home: () => player.halt(0),
    End: () => player.halt(player.endMs),
  }[key];
  act?.();
  return act !== undefined;
}
