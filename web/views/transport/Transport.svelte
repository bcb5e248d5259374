<!-- Playback controls: step, play, scrub, and the current time. -->
<script lang="ts">
  import type { Moment } from '../../../core/frame/narration/moments.ts';
  import type { Player } from '../../play/player.svelte.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import Scrubber from './Scrubber.svelte';
  import Steps from './Steps.svelte';

  interface Props {
    player: Player;
    moments: readonly Moment[];
    /** Opens the menu of what may happen next. */
    onwhatif: () => void;
  }
  const { player, moments, onwhatif }: Props = $props();
</script>

<div class="transport no-print" role="group" aria-label="Transport">
  <Steps {player} />
  <Scrubber {player} {moments} />
  <button type="button" class="what-if" title="What may happen next (w)" onclick={onwhatif}>What if …</button>
  <output class="time mono" aria-label="Time">{formatClock(player.atMs, player.endMs)}</output>
</div>
<p aria-hidden="true">{player.moment?.caption ?? 'Nothing has happened yet.'}</p>

<style>
  .transport {
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 56px;
    font-family: var(--sans);
  }
  p {
    min-height: 28px;
    font: 16px/1.25 var(--sans);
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
    font-variant-numeric: tabular-nums;
  }
  @media (max-width: 619px) {
    .transport {
      flex-wrap: wrap;
      gap: 2px 6px;
      padding-bottom: 6px;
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
