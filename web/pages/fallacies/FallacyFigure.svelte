<!-- A fallacy's run. It plays once, while it's on screen. With reduced motion, it shows the result. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
  import { type FallacyClip, fallacyClip } from '../../../lessons/extras/fallacies/clip.ts';
  import type { FallacyVerdict } from '../../../lessons/extras/fallacies/run.ts';
  import { figureSizes } from '../../../lessons/extras/fallacies/sheet.ts';
  import { frameClock } from '../../player/frame-clock.ts';
  import TransportButton from '../../player/TransportButton.svelte';
  import { createPainter } from '../../stage/painter.ts';

  interface Props extends Pick<Fallacy, 'id' | 'legend'> {
    level: number;
    fix: string | undefined;
    /** Whether a new run plays from its start, or shows its result at once. */
    plays: boolean;
    /** Gets the verdict at the end of the run, and undefined before it. */
    onverdict: (verdict: FallacyVerdict | undefined) => void;
    /** Gets the words for the latest step while the run is paused, and otherwise undefined. */
    onstep: (text: string | undefined) => void;
  }
  const { id, legend, level, fix, plays, onverdict, onstep }: Props = $props();
  const sliderSteps = 256;
  const paint = createPainter();
  const clip = $derived(fallacyClip(id, { level, fix }));
  /** Starts over with each new run. */
  let atMs = $derived(plays && !prefersReducedMotion.current ? clip.startMs : clip.endMs);
  let pausedClip = $state.raw<FallacyClip>();
  let roomWidth = $state(0);
  let height = $state(0);

  /** On a narrower phone, the picture is scaled down. */
  const width = $derived(Math.max(roomWidth, figureSizes.small.width));
  const lengthMs = $derived(clip.endMs - clip.startMs);
  const hasEnded = $derived(atMs >= clip.endMs);
  const isPlaying = $derived(!hasEnded && pausedClip !== clip);
  const verdict = $derived(hasEnded ? clip.verdict : undefined);

  $effect(() => {
    const shown = verdict;
    untrack(() => onverdict(shown));
  });

  $effect(() => onstep(isPlaying || hasEnded ? undefined : clip.steps.findLast((step) => step.atMs <= atMs)?.text));

  function seek(toMs: number): void {
    atMs = Math.max(clip.startMs, Math.min(toMs, clip.endMs));
  }

  function toggle(): void {
    pausedClip = isPlaying ? clip : undefined;
    if (hasEnded) seek(clip.startMs);
  }

  function pauseAt(toMs: number): void {
    pausedClip = clip;
    seek(toMs);
  }

  function stepBack(): void {
    pauseAt(clip.steps.findLast((step) => step.atMs < atMs)?.atMs ?? clip.startMs);
  }

  function stepForward(): void {
    pauseAt(clip.steps.find((step) => step.atMs > atMs)?.atMs ?? clip.endMs);
  }

  function clock(figure: Element): (() => void) | undefined {
    return isPlaying ? frameClock(figure, (elapsedMs) => seek(atMs + elapsedMs * clip.speed)) : undefined;
  }
</script>

<div class="picture" bind:clientWidth={roomWidth} bind:clientHeight={height} {@attach clock}>
  {#if height > 0}
    <svg
      role="img"
      aria-label="{legend} {verdict?.heading ?? ''}"
      viewBox="0 0 {width} {height}"
      {@attach paint(clip.draw(atMs, { width, height }))}
    ></svg>
  {/if}
</div>
<div class="transport row no-print" role="group" aria-label="Playback">
  <TransportButton
    icon={isPlaying ? 'pause' : 'play'}
    label={isPlaying ? 'Pause' : hasEnded ? 'Replay' : 'Play'}
    onclick={toggle}
  />
  <TransportButton icon="back" label="Step back" onclick={stepBack} />
  <TransportButton icon="step" label="Step" onclick={stepForward} />
  <input
    type="range"
    aria-label="Time"
    aria-valuetext={formatDuration(atMs - clip.startMs)}
    max={sliderSteps}
    value={Math.floor((sliderSteps * (atMs - clip.startMs)) / lengthMs)}
    oninput={({ currentTarget }) => pauseAt(clip.startMs + (lengthMs * currentTarget.valueAsNumber) / sliderSteps)}
  />
</div>

<style>
  .picture {
    height: var(--figure-height);
    contain: size layout;
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .transport {
    container: transport / inline-size;
    margin-top: 6px;
  }
  input {
    flex: 1;
    min-width: 0;
    height: 40px;
    margin-left: 12px;
    appearance: none;
    background: linear-gradient(var(--line) 0 0) center / 100% 2px no-repeat;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    width: 12px;
    height: 12px;
    border-radius: 50%;
    appearance: none;
    background: var(--soft);
  }
  input::-moz-range-thumb {
    width: 12px;
    height: 12px;
    border: 0;
    background: var(--soft);
  }
</style>
