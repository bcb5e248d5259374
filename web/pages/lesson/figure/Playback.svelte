<!-- A run's row of buttons: play, step, speed up, and the switch for its state machine. -->
<script lang="ts">
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import { transportIcons } from '../../../player/transport-icons.ts';
  import Scrubber from './Scrubber.svelte';

  interface Props {
    player: BeatPlayer;
    /** The run is scrubbed elsewhere. */
    hasTimeline?: boolean;
    showsMachine: boolean;
    onmachine: () => void;
  }
  const { player, hasTimeline = false, showsMachine, onmachine }: Props = $props();
  const { isPlaying } = $derived(player);
  const lacksMachine = $derived(player.frame !== undefined && !player.frame.stage.machines?.length && !showsMachine);
  const isAtEnd = $derived(player.state === 'ended' || player.frame?.progress === 1);

  /** A run that has stopped for the reader plays again too. */
  function toggle(): void {
    if (isAtEnd && !isPlaying) player.seek(-Infinity);
    player.toggle();
  }
</script>

{#snippet icon(name: keyof typeof transportIcons)}
  <svg viewBox="0 0 16 16" aria-hidden="true"><path d={transportIcons[name]} /></svg>
{/snippet}

{#snippet key(name: keyof typeof transportIcons, label: string, shortcut: string, onclick: () => void)}
  <button
    type="button"
    class={name}
    data-steps
    title="{label} ({shortcut})"
    aria-label={label}
    aria-keyshortcuts={shortcut}
    {onclick}
  >
    {@render icon(name)}
  </button>
{/snippet}

<div role="group" aria-label="Playback" class:running={isPlaying}>
  {@render key(
    isPlaying ? 'pause' : isAtEnd ? 'again' : 'play',
    isPlaying ? 'Pause' : isAtEnd ? 'Replay' : 'Play',
    'K',
    toggle,
  )}
  {@render key('back', 'Step back', ',', () => player.step(-1))}
  {@render key('step', 'Step', '.', () => player.step(1))}
  <button type="button" class="fast" data-steps aria-pressed={player.isFast} onclick={() => player.toggleFast()}>
    {@render icon('fast')} Faster
  </button>
  {#if !hasTimeline}<Scrubber {player} />{/if}
  <button type="button" class="machine" class:gone={lacksMachine} aria-pressed={showsMachine} onclick={onmachine}>
    {@render icon('machine')} State machine
  </button>
</div>

<style>
  div {
    display: flex;
    flex: 1;
    align-items: center;
    margin-left: -5px;
    color: var(--soft);
    font-size: 14px;
  }
  button {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: center;
    gap: 6px;
    box-sizing: border-box;
    min-width: 40px;
    height: 40px;
    border-radius: 8px;
    outline-offset: -2px;
    touch-action: manipulation;
  }
  button:is(:first-child, :hover, [aria-pressed='true']) {
    color: var(--ink);
  }
  button:first-child {
    background: radial-gradient(closest-side, var(--hair) 78%, transparent 82%);
  }
  .fast {
    width: 80px;
  }
  .machine {
    flex-shrink: 1;
    padding-inline: 6px;
    color: var(--calls-ink);
    font-weight: 600;
    line-height: 1;
    text-align: left;
  }
  .gone {
    visibility: hidden;
  }
  [aria-pressed='true'] {
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  svg {
    flex: none;
    width: 15px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.7;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  /* A running clock offers Faster in the place of the steps. */
  @media (width <= 700px) {
    .running :is(.back, .step),
    div:not(.running) .fast,
    .machine svg {
      display: none;
    }
  }
</style>
