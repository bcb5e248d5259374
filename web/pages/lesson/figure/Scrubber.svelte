<!-- A slider for the time of a run that shows no timeline. -->
<script lang="ts">
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import Range from './Range.svelte';

  const { player }: { player: BeatPlayer } = $props();
  const percent = $derived(Math.round(400 * (player.frame?.progress ?? 0)) / 4);
  const atMs = $derived(player.frame?.atMs ?? 0);
  /** A run in slow motion, or one that goes message by message, turns on milliseconds. */
  const isFine = $derived(player.frame !== undefined && atMs < 1000 && (player.frame.stage.clock?.speed ?? 0) < 1);
  const time = $derived(isFine ? `${Math.round(atMs)} ms` : `${(atMs / 1000).toFixed(1)} s`);
  const keySteps: Partial<Record<string, number>> = { ArrowLeft: -2, ArrowDown: -2, ArrowRight: 2, ArrowUp: 2 };

  function scrub(to: number): void {
    player.press({ is: 'scrub', progress: Math.max(0, to / 100) });
  }

  /** The slider's own steps are too fine for keys. */
  function onkeydown(event: KeyboardEvent): void {
    const by = keySteps[event.key];
    if (by === undefined) return;
    event.preventDefault();
    scrub(percent + by);
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div {onkeydown}>
  <Range label="Time" text={time} value={percent} min={0} max={100} step={0.25} onchange={scrub} />
  <time>{time}</time>
</div>

<style>
  div {
    --thumb: 16px;
    --tint: var(--soft);
    display: flex;
    flex: 1;
    align-items: center;
    min-width: 0;
    margin-block: -5px;
    color: var(--soft);
    font-size: 14px;
  }
  time {
    width: 3.6em;
    font-variant-numeric: tabular-nums;
    text-align: right;
    white-space: nowrap;
  }
</style>
