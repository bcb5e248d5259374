<!-- A primer's machine at rest, as a summary beside the ending's code. -->
<script lang="ts">
  import type { ChartGraph } from '../../../core/pictures/statechart/chart.ts';
  import type { BeatSource } from '../../player/beat-source.ts';

  interface Props {
    chart: ChartGraph;
    /** The run of the beat that the chart belongs to. */
    source: BeatSource | Promise<BeatSource>;
  }
  const { chart, source }: Props = $props();
</script>

<div>
  {#await Promise.all([import('../../player/BeatChart.svelte'), source]) then [{ default: BeatChart }, run]}
    {@const frame = run.frame(true)}
    {#if frame}<BeatChart {frame} {chart} />{/if}
  {:catch}
    <p>The state machine couldn’t be loaded.</p>
  {/await}
</div>

<style>
  div {
    position: relative;
    flex: 0 1 280px;
    min-height: 190px;
  }
</style>
