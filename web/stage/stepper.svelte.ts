import { prefersReducedMotion } from 'svelte/motion';
import { momentOf, playingMs, positionAt, type StagePosition } from '../../core/frame/stage/playback.ts';
import type { Stage } from '../../core/frame/stage/stage.ts';
import { hasHappened, type Instant } from '../../core/frame/stage/track.ts';
import { createPlayhead } from './playhead.svelte.ts';

export type Stepper = ReturnType<typeof createStepper>;

/** @returns how long playback rests on a step: long enough to read its sentence. */
function readingMs(text: string): number {
  return 600 + 35 * text.length;
}

/**
 * The reader's position in a stage, and the ways to move it. Call it while a component initializes: it stops with it.
 *
 * @param firstShown the step at which it starts.
 */
export function createStepper(stage: () => Stage, firstShown = 0) {
  const lastStep = () => stage().steps.length - 1;
  const playhead = createPlayhead(stage, lastStep, firstShown);
  const { position, isIdle } = $derived(playhead);
  /** Whether the latest animation was started with “Play”. */
  let wasPlayed = $state<boolean>(false);
  const playing = $derived.by(() => wasPlayed && !isIdle);
  /** A time after the last step, since a timeline may go on for longer. It holds until the position changes. */
  let overhang = $state.raw<{ position: StagePosition; atMs: number }>();
  // The position changes at every frame of an animation, and these don't.
  const step = $derived(position.step);
  const { atMs, seq = Infinity }: { atMs: number; seq?: number } = $derived.by(() => {
    if (overhang?.position === position) return overhang;
    return position.atMs === undefined ? stage().steps[step]! : { ...position, atMs: position.atMs };
  });

  function go(step: number): void {
    playhead.rest({ step: Math.max(0, Math.min(lastStep(), step)) });
  }

  /** Plays up to a step, faster if that would take longer than `withinMs`. */
  function playTo(last: number, withinMs = Infinity): void {
    const first = position.step + 1;
    go(position.step);
    if (last < first || last > lastStep() || prefersReducedMotion.current) return go(last);
    wasPlayed = false;
    let totalMs = 0;
    for (let index = first; index <= last; index++) totalMs += playingMs(stage(), index);
    playhead.animate(first, last, Math.max(1, totalMs / withinMs), () => 0);
  }

  function togglePlay(): void {
    if (playing) return go(position.step);
    go(position.step < lastStep() ? position.step : 0);
    if (position.step === lastStep()) return;
    wasPlayed = true;
    playhead.animate(position.step + 1, lastStep(), 1, (step) => readingMs(stage().steps[step]?.text ?? ''));
  }

  return {
    get position() {
      return position;
    },
    get step() {
      return step;
    },
    get atMs() {
      return atMs;
    },
    get now(): Instant {
      return { atMs, seq };
    },
    /** Like `atMs`, but it moves smoothly while a step plays. */
    get movingMs() {
      return position.progress === undefined ? atMs : momentOf(stage(), position).now.atMs;
    },
    get lastStep() {
      return lastStep();
    },
    get playing() {
      return playing;
    },
    get isAtStart() {
      return position.step === 0 && position.atMs === undefined;
    },
    /** Ends any playback on the current step. A cursor that rests between two steps stays there. */
    pause(): void {
      if (!isIdle) go(position.step);
    },
    go,
    restAt: playhead.rest,
    playTo,
    togglePlay,
    next: (): void => playTo(position.step + 1),
    /** From between two steps, it goes to the earlier one. */
    previous: (): void => go(position.atMs === undefined ? position.step - 1 : position.step),
    /** @param record the last one at that time that has happened; by default, all have. */
    seek(toMs: number, record = Infinity): void {
      if (hasHappened(stage().steps[lastStep()], { atMs: toMs, seq: record })) go(lastStep());
      else playhead.rest(positionAt(stage(), toMs, record));
      if (toMs > atMs) overhang = { position, atMs: toMs };
    },
  };
}

/** Moves the focus to the “Next step” button inside an element, so that the keys step at once. */
export function focusStepButton(within: Element): void {
  within.querySelector<HTMLElement>('[aria-label="Next step"]')?.focus({ preventScroll: true });
}

/**
 * Arrows, PageUp and PageDown step, Space plays and pauses, and Home and End go to the ends.
 *
 * @returns whether the key was handled.
 */
export function handleStepKey(event: KeyboardEvent, stepper: Stepper): boolean {
  const { key, target, ctrlKey, metaKey, altKey } = event;
  const element = target instanceof Element ? target : null;
  if (event.defaultPrevented || ctrlKey || metaKey || altKey) return false;
  if (element?.closest('dialog:not([data-debugger]), select, textarea, input')) return false;
  // Space belongs to the focused control, but a reader who has just pressed “Next step” expects it to play.
  if (key === ' ' && element?.closest('button:not([data-steps]), a, summary')) return false;
  const act = {
    ' ': stepper.togglePlay,
    ArrowRight: stepper.next,
    PageDown: stepper.next,
    ArrowLeft: stepper.previous,
    PageUp: stepper.previous,
    Home: () => stepper.go(0),
    End: () => stepper.go(Infinity),
  }[key];
  if (!act) return false;
  event.preventDefault();
  act();
  return true;
}
