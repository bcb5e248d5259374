<script lang="ts">
  import { chartShapes } from '../../core/frame/chart/live.ts';
  import { instantAt } from '../../core/frame/stage/track.ts';
  import Canvas from './Canvas.svelte';
  import type { Player } from './player.svelte.ts';

  const { player }: { player: Player } = $props();
  let width = $state(0);
  let height = $state(0);
  const shapes = $derived.by(() => {
    const { play, atMs, isStill } = player.frame!;
    return width ? chartShapes(player.beat.chart!, play.stage, instantAt(atMs), { width, height }, { isStill }) : [];
  });
</script>

<Canvas {shapes} label="State machine" bind:width bind:height />
