<!-- The part of a statechart that a beat's controls can reach. -->
<script lang="ts">
  import type { ChartGraph } from '../../core/pictures/statechart/chart.ts';
  import { chartShapes } from '../../core/pictures/statechart/running/live.ts';
  import { instantAt } from '../../core/pictures/stage/track.ts';
  import Canvas from './Canvas.svelte';
  import type { RunFrame } from './run-source.ts';

  const { frame, chart }: { frame: RunFrame; chart: ChartGraph } = $props();
  let width = $state(0);
  let height = $state(0);
  const isStill = $derived('isStill' in frame.position && frame.position.isStill);
  const shapes = $derived(
    width ? chartShapes(chart, frame.stage, instantAt(frame.atMs), { width, height }, { isStill }) : [],
  );
</script>

<Canvas {shapes} label="State machine" bind:width bind:height />
