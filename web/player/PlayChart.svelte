<script lang="ts">
  import { chartShapes } from '../../core/frame/chart/live.ts';
  import { instantAt } from '../../core/frame/stage/track.ts';
  import Canvas from './Canvas.svelte';
  import type { PlayFrame } from '../../lessons/kit/source/open/status.ts';
  import type { ChartGraph } from '../../core/frame/chart/chart.ts';

  const { frame, chart }: { frame: PlayFrame; chart: ChartGraph } = $props();
  let width = $state(0);
  let height = $state(0);
  const shapes = $derived.by(() => {
    const { play, atMs, isStill } = frame;
    return width ? chartShapes(chart, play.stage, instantAt(atMs), { width, height }, { isStill }) : [];
  });
</script>

<Canvas {shapes} label="State machine" bind:width bind:height />
