<!-- A lane for each participant, and the messages between them, over a window of time. -->
<script lang="ts">
  import { formatClock } from '../../../core/text/duration.ts';
  import { nameOf } from '../../../core/text/names.ts';
  import { windowOf } from '../../../core/frame/views/lanes.ts';
  import type { ViewProps } from '../view-props.ts';
  import { gesturesOn } from './gestures.ts';
  import { plotGeometry, type TimeWindow } from './geometry.ts';
  import Plot from './Plot.svelte';

  interface Props extends ViewProps {
    view: TimeWindow;
    onmove: (view: TimeWindow) => void;
    /** A gesture has ended. */
    onrelease: () => void;
  }
  const { index, names, nowMs, endMs, view, selected, lit, onselect, onseek, onmove, onrelease }: Props = $props();

  let width = $state(0);
  let pointer = $state.raw<{ x: number; y: number } | null>(null);
  const id = $props.id();

  const rows = $derived([...names, ...index.cast.others]);
  const geometry = $derived(plotGeometry(Math.max(280, width || 836), rows.length, view));
  const shown = $derived(windowOf(index, rows, view.fromMs, view.toMs));
  const now = $derived(geometry.inside(nowMs));
  const line = (x: number) => `M${x} 23V${geometry.height - 21}`;

  function seek(event: MouseEvent): void {
    const x = event.clientX - (event.currentTarget as Element).getBoundingClientRect().left;
    if (x >= geometry.left && x <= geometry.right) onseek(geometry.atMs(x));
  }
  function move(svg: SVGSVGElement): void {
    const gestures = gesturesOn(svg, { onmove: (to) => onmove(to), onrelease: () => onrelease() });
    $effect(() => gestures.follow(geometry, view, endMs));
  }
  function point(event: PointerEvent): void {
    const { left, top } = (event.currentTarget as Element).getBoundingClientRect();
    pointer = { x: event.clientX - left, y: event.clientY - top };
  }
</script>

<div class="lanes" bind:clientWidth={width} style:height="{geometry.height}px">
  <!-- Keyboard users have the event list and the scrubber. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
  <svg
    width={geometry.width}
    height={geometry.height}
    role="img"
    aria-label="Messages between lanes, from {formatClock(view.fromMs)} to {formatClock(view.toMs)}"
    onclick={seek}
    onpointermove={point}
    onpointerleave={() => (pointer = null)}
    {@attach move}
  >
    <clipPath id="{id}-plot">
      <rect x={geometry.left - 6} width={geometry.right - geometry.left + 8} height={geometry.height} />
    </clipPath>
    {#each geometry.ticks as { x, text } (text)}
      <path d={line(x)} class="grid" />
      <text {x} y={geometry.height - 6} text-anchor="middle">{text}</text>
    {/each}
    {#each rows as row, i (row)}
      <path d="M{geometry.left} {geometry.across(i)}H{geometry.right}" class="lane" class:selected={row === selected} />
    {/each}
    <g clip-path="url(#{id}-plot)">
      <Plot {index} {shown} {geometry} {selected} {lit} {pointer} />
      <path d={line(geometry.x(nowMs))} class="now" />
    </g>
  </svg>
  <span class="pill" style:left="{Math.min(geometry.width - 36, Math.max(36, now))}px">{formatClock(nowMs)}</span>
  <ul aria-label="Lanes">
    {#each rows as row, i (row)}
      <li
        class:above={!geometry.isWide}
        style:top="{geometry.across(i) - (geometry.isWide ? 20 : 44)}px"
        data-node={row}
      >
        <button
          type="button"
          class="bare"
          aria-pressed={row === selected}
          aria-label="Lane of {nameOf(row)}"
          onclick={() => onselect(row === selected ? null : row)}>{nameOf(row)}</button
        >
      </li>
    {/each}
  </ul>
</div>

<style>
  .lanes {
    position: relative;
    font-family: var(--sans);
  }
  svg {
    display: block;
    overflow: visible;
    cursor: crosshair;
    touch-action: pan-y;
  }
  .grid {
    stroke: var(--hair);
  }
  .lane {
    stroke: var(--hair);
    stroke-width: 1.5;
  }
  .lane.selected {
    stroke: var(--line);
  }
  text {
    font-size: 12px;
    fill: var(--soft);
  }
  .now {
    stroke: var(--ink);
    stroke-width: 1.75;
    /* Lets clicks through to what is below. */
    pointer-events: none;
  }
  .pill {
    position: absolute;
    top: 0;
    transform: translateX(-50%);
    padding: 2px 10px;
    border-radius: 12px;
    background: var(--ink);
    color: var(--ground);
    font: 12px/1.5 var(--sans);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
    pointer-events: none;
  }
  li {
    position: absolute;
    left: 0;
    width: 88px;
  }
  button {
    display: block;
    width: 100%;
    overflow: hidden;
    padding: 0 10px 0 0;
    text-align: right;
    text-overflow: ellipsis;
    white-space: nowrap;
    font: 13px/40px var(--sans);
    color: var(--soft);
  }
  button:hover,
  button[aria-pressed='true'] {
    background: var(--wash);
    color: var(--ink);
  }
  button[aria-pressed='true'] {
    font-weight: 600;
  }
  .above {
    width: auto;
  }
  .above button {
    min-height: 24px;
    padding: 0 6px;
    text-align: left;
    line-height: 24px;
  }
</style>
