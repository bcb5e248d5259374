<!-- The one time axis under a figure's picture: its timeline, or else a plain scrubber. -->
<script lang="ts">
  import type { StripRow } from '../../../../core/pictures/strip/strip.ts';
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import Strip from '../../../player/Strip.svelte';
  import Scrubber from './Scrubber.svelte';

  const { player, hasRows }: { player: BeatPlayer; hasRows: boolean } = $props();
  /** How many rows of bars each kind of row is worth. */
  const weights: Record<StripRow['kind'], number> = {
    bars: 1,
    stack: 1.6,
    cells: 1.6,
    count: 3,
    calls: 5,
    sessions: 3,
  };
  const frame = $derived(hasRows ? player.frame?.strip() : undefined);
  let first: number | undefined;
  /** Later runs keep the first one's height. A run without an end gains rows as it goes. */
  const rows = $derived.by(() => {
    if (!frame) return 3;
    const { rows: all, graph } = frame.strip;
    const least = player.frame?.progress === undefined ? 4 : 0;
    return (first ??= Math.max(
      least,
      [...all, ...(graph ? [graph] : [])].reduce((sum, { kind }) => sum + weights[kind], 0),
    ));
  });
</script>

{#if hasRows}
  <div style:--rows={rows}>
    {#if frame}<Strip {frame} onseek={(atMs) => player.seek(atMs)} />{/if}
  </div>
{:else}<Scrubber {player} />{/if}

<style>
  div {
    height: min(var(--rows) * 19px + 22px, 140px);
    margin-top: 4px;
  }
  @media (width >= 980px) {
    div {
      height: min(var(--rows) * 28px + 22px, 200px);
    }
  }
</style>
