<!-- One row of the load: its name and reading, and beside them a strip along the shared axis, with the grid, gaps and cursor. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LoadGap } from '../../../../core/pictures/recording/load-data.ts';
  import { xOf } from '../../../../core/pictures/timeline/axis.ts';
  import { fitting, placed, type Scale } from './scale.ts';

  interface Props {
    scale: Scale;
    height: number;
    gaps?: readonly LoadGap[];
    label: Snippet;
    children: Snippet;
  }
  const { scale, height, gaps = [], label, children }: Props = $props();
</script>

<div class="track">
  <div class="name">{@render label()}</div>
  <div class="strip" style:height="{height}px" aria-hidden="true">
    {#each scale.ticks as atMs (atMs)}<i class="tick" style:left="{xOf(scale.axis, atMs)}px"></i>{/each}
    {#each placed(gaps, scale) as { left, width, label: why, who }, at (at)}
      <span class="gap" style:left="{left}px" style:width="{width}px">
        {fitting([who === undefined ? why : `${who}: ${why}`], width)}
      </span>
    {/each}
    {@render children()}
    {#if scale.cursorMs !== undefined}<i class="cursor" style:left="{xOf(scale.axis, scale.cursorMs)}px"></i>{/if}
  </div>
</div>

<style>
  .track {
    display: grid;
    grid-template-columns: var(--columns);
    align-items: start;
  }
  .name {
    min-width: 0;
    padding-right: 16px;
    overflow-wrap: anywhere;
  }
  .strip {
    position: relative;
    border-bottom: 1px solid var(--line);
    font-size: 13px;
    cursor: crosshair;
    user-select: none;
    forced-color-adjust: none;
    print-color-adjust: exact;
  }
  i,
  .gap {
    position: absolute;
    inset-block: 0;
  }
  .tick {
    border-left: 1px solid var(--hair);
  }
  .cursor {
    margin-left: -1px;
    border-left: 2px solid var(--ink);
  }
  .gap {
    display: grid;
    place-content: end center;
    background: repeating-linear-gradient(135deg, var(--hair) 0 2px, transparent 2px 6px);
    color: var(--soft);
  }
</style>
