<!-- Playback controls: step, play, scrub, and the current time. -->
<script lang="ts">
  import type { Moment } from '../../../core/frame/narration/moments.ts';
  import type { Player } from '../../play/player.svelte.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import Scrubber from './Scrubber.svelte';

  interface Props {
    player: Player;
    moments: readonly Moment[];
    /** Opens the menu of what may happen next. */
    onwhatif: () => void;
  }
  const { player, moments, onwhatif }: Props = $props();
  const atEnd = $derived(player.endMs > 0 && player.atMs >= player.endMs);
</script>

{#snippet step(by: -1 | 1, label: string, key: string, icon: string)}
  <button type="button" aria-label={label} title="{label} ({key})" onclick={() => player.stepMoment(by)}>
    <svg viewBox="0 0 16 16"><path d={icon} /></svg>
  </button>
{/snippet}

<div class="transport no-print row" role="group" aria-label="Transport">
  <div class="buttons">
    {@render step(-1, 'Previous moment', '←', 'M12 3v10L5.5 8zM3.5 3h1.8v10H3.5z')}
    <button
      type="button"
      class="play"
      aria-label={player.playing ? 'Pause' : atEnd ? 'Play again' : 'Play'}
      title="{player.playing ? 'Pause' : 'Play'} (space)"
      onclick={() => (player.playing ? player.pause() : player.play())}
    >
      <svg viewBox="0 0 16 16">
        {#if player.playing}<path d="M4 3h3v10H4zM9 3h3v10H9z" />{:else}<path d="M4.5 2.5v11L13 8z" />{/if}
      </svg>
    </button>
    {@render step(1, 'Next moment', '→', 'M4 3v10l6.5-5zM10.7 3h1.8v10h-1.8z')}
  </div>
  <Scrubber {player} {moments} />
  <button type="button" class="what-if" title="What may happen next (w)" onclick={onwhatif}>What if …</button>
  <output class="time mono" aria-label="Time">{formatClock(player.atMs, player.endMs)}</output>
</div>
<p aria-hidden="true">{player.moment?.caption ?? 'Nothing has happened yet.'}</p>

<style>
  .transport {
    gap: 14px;
    min-height: 56px;
  }
  p {
    min-height: 28px;
    font: 16px/1.25 var(--sans);
  }
  .buttons {
    display: flex;
    gap: 8px;
  }
  .buttons button {
    width: 42px;
    height: 42px;
    padding: 0;
    display: grid;
    place-items: center;
  }
  svg {
    width: 16px;
    height: 16px;
    fill: currentColor;
  }
  .what-if {
    padding: 0 10px;
    white-space: nowrap;
  }
  .time {
    min-width: 60px;
    text-align: right;
    white-space: nowrap;
    font-size: 13px;
  }
  @media (max-width: 619px) {
    .transport {
      flex-wrap: wrap;
      gap: 2px 6px;
      padding-bottom: 6px;
    }
    .buttons {
      gap: 4px;
    }
    .buttons button {
      width: 40px;
      height: 40px;
    }
    .what-if {
      order: -1;
      padding: 0 6px;
      font-size: 13px;
    }
    .time {
      flex: 1;
      min-width: 50px;
      font-size: 12px;
    }
  }
</style>
