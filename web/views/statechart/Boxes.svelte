<!-- A machine's nested states: the active ones, the previous ones, and those that the previewed row would enter. -->
<script lang="ts">
  import type { Chart, ChartLayout, ChartNow } from '../../../core/frame/views/statechart.ts';
  import { toPlainEnglish } from './machine-display.ts';

  interface Props {
    chart: Chart;
    layout: ChartLayout;
    now: ChartNow;
    /** The leaf states that the previewed row would enter. */
    next: readonly string[];
    label: string;
  }
  const { chart, layout, now, next, label }: Props = $props();

  const stateOf = $derived(new Map(chart.states.map((state) => [state.path, state])));
</script>

<div class="map" role="img" aria-label={label} style:width="{layout.width}px" style:height="{layout.height}px">
  {#each layout.boxes as { path, x, y, width, height, outer } (path)}
    {@const state = stateOf.get(path)}
    <div
      class="box"
      class:outer
      class:parallel={state?.parallel}
      class:within={now.within.has(path)}
      class:current={now.current.has(path)}
      class:left={now.left.has(path)}
      class:next={next.includes(path)}
      style:left="{x}px"
      style:top="{y}px"
      style:width="{width}px"
      style:height="{height}px"
    >
      <span class="name row">
        {#if state?.initial}<i class="initial"></i>{:else if state?.final}<i class="final"></i>{/if}{toPlainEnglish(
          state?.name ?? '',
        )}
      </span>
    </div>
  {/each}
</div>

<style>
  .map {
    position: relative;
    flex: none;
    font: 12px/1 var(--sans);
  }
  .box {
    position: absolute;
    display: grid;
    place-items: center;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--panel);
    color: var(--soft);
    white-space: nowrap;
    transition:
      background-color 300ms var(--ease),
      color 300ms var(--ease);
  }
  .outer {
    place-items: start;
    padding: 4px 7px;
    border-color: var(--hair);
    background: none;
  }
  .parallel {
    border-style: dashed;
  }
  .within {
    border-color: var(--ink);
    color: var(--ink);
  }
  .within.outer {
    background: var(--wash);
  }
  .current,
  .current.outer {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--ground);
  }
  .left {
    border: 1.5px dotted var(--ink);
    color: var(--ink);
  }
  .next {
    outline: 2px dashed var(--calls);
    outline-offset: 1px;
    color: var(--calls-ink);
  }
  .next.current {
    color: var(--ground);
  }
  .name {
    gap: 5px;
  }
  .initial,
  .final {
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: currentColor;
  }
  .final {
    width: 8px;
    height: 8px;
    border: 2px double currentColor;
    background: none;
  }
</style>
