<!-- Periods as bars in rows, counted from the bottom of a track. Each has the longest of its labels that fits. -->
<script lang="ts" generics="Bar extends LoadBar">
  import type { LoadBar } from '../../../../core/pictures/recording/load-data.ts';
  import { fitting, placed, type Scale } from './scale.ts';

  interface Props {
    scale: Scale;
    bars: readonly Bar[];
    rowHeight: number;
    /** How far above the track's bottom a row begins. */
    bottomOf?: (row: number) => number;
    markOf: (bar: Bar) => 'holds' | 'waits' | 'harm';
    labelsOf: (bar: Bar) => string[];
    /** The least width of a bar that must not be overlooked. */
    leastWidth?: number;
  }
  const {
    scale,
    bars,
    rowHeight,
    bottomOf = (row) => row * rowHeight,
    markOf,
    labelsOf,
    leastWidth = 1,
  }: Props = $props();
</script>

{#each placed(bars, scale) as bar, at (at)}
  <div
    class:frozen={bar.isFrozen}
    data-mark={markOf(bar)}
    title={labelsOf(bar)[0]}
    style:left="{bar.left}px"
    style:width="{Math.max(leastWidth, bar.width - 1)}px"
    style:bottom="{bottomOf(bar.row) + 2}px"
    style:height="{rowHeight - 3}px"
  >
    <span>{rowHeight > 17 ? fitting(labelsOf(bar), bar.width) : ''}</span>
  </div>
{/each}

<style>
  div {
    --fill: color-mix(in srgb, var(--mark) 30%, var(--ground));
    position: absolute;
    display: grid;
    place-content: center;
    overflow: hidden;
    border-radius: 3px;
    background: var(--fill);
    box-shadow: inset 0 -2px var(--mark);
    color: var(--ink);
    white-space: nowrap;
  }
  .frozen {
    background: repeating-linear-gradient(135deg, var(--fill) 0 3px, var(--ground) 3px 7px);
  }
  .frozen span {
    line-height: 14px;
    background: var(--ground);
  }
  [data-mark='harm'] {
    background: var(--violated-ink);
    box-shadow: none;
    color: var(--ground);
    font-weight: 600;
  }
</style>
