<!-- One remedy's map: the fault's start from left to right, and its length from bottom to top. -->
<script lang="ts">
  import { scaleLinear } from 'd3-scale';
  import type { Snippet } from 'svelte';
  import type { Dot, MapLabels } from '../../../lessons/kit/map/atlas.ts';
  import type { DangerMap, MapPoint } from '../../../lessons/kit/map/danger-map.ts';
  import { size, spotAt, type Survey } from '../../../lessons/kit/map/survey.ts';
  import { areasOf, captionOf, mapTicks } from './chart.ts';

  interface Props {
    title: string;
    map: DangerMap;
    survey: Survey;
    dots: readonly Dot[];
    told?: MapPoint;
    wording?: MapLabels | undefined;
    chosen: MapPoint;
    /** The selected run belongs to this remedy. */
    isOpen: boolean;
    onchoose: (spot: MapPoint) => void;
    /** Extra content below the caption. */
    children?: Snippet;
  }
  const { title, map, survey, dots, told, wording, chosen, isOpen, onchoose, children }: Props = $props();
  const { begins, lasts } = $derived(map);
  const pattern = $props.id();

  let [width, height] = $state([0, 0]);
  const x = $derived(scaleLinear([begins[1], begins[2]], [0, width]));
  const y = $derived(scaleLinear([lasts[1], lasts[2]], [height, 0]));
  const areas = $derived(width > 0 ? areasOf(survey, width, height) : []);
  const caption = $derived(captionOf(survey, wording));

  function press(event: MouseEvent): void {
    const { left, bottom } = (event.currentTarget as Element).getBoundingClientRect();
    const column = Math.round(((event.clientX - left) / width) * (size.columns - 1));
    const row = Math.round(((bottom - event.clientY) / height) * (size.rows - 1));
    onchoose(spotAt(map, column, row));
  }

  function drag(event: PointerEvent): void {
    // A moving finger scrolls the page instead.
    if (event.pointerType === 'mouse' && event.buttons === 1) press(event);
  }

  function pressKey(event: KeyboardEvent): void {
    const [right, up] =
      { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1] }[event.key] ?? [];
    if (right === undefined || up === undefined) return;
    event.preventDefault();
    onchoose({
      beginsMs: chosen.beginsMs + (right * (begins[2] - begins[1])) / (size.columns - 1),
      lastsMs: chosen.lastsMs + (up * (lasts[2] - lasts[1])) / (size.rows - 1),
    });
  }
</script>

<figure class:worded={wording}>
  <h2>{title}</h2>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    class="chart"
    class:open={isOpen}
    role="application"
    tabindex="0"
    aria-label="{title}: {caption.before} {caption.strong} {caption.after}. Arrow keys choose a run."
    aria-describedby="told"
    bind:clientWidth={width}
    bind:clientHeight={height}
    onclick={press}
    onpointermove={drag}
    onkeydown={pressKey}
    onfocus={() => onchoose(chosen)}
  >
    <svg {width} {height} aria-hidden="true">
      <pattern id={pattern} width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="4" height="8" fill="var(--violated)" />
      </pattern>
      {#each areas as { ending, d } (ending)}
        <path fill={ending === 'luck' ? `url(#${pattern})` : 'var(--violated)'} {d} />
      {/each}
      {#each mapTicks(begins, width) as { ms } (ms)}<path class="line" d="M{x(ms)},0V{height}" />{/each}
      {#each mapTicks(lasts, height) as { ms } (ms)}<path class="line" d="M0,{y(ms)}H{width}" />{/each}
      {#each dots as { beginsMs, lastsMs, outcome }, at (at)}
        <circle class="dot {outcome}" r="3" cx={x(beginsMs)} cy={y(lastsMs)} />
      {/each}
      {#if told}<circle class="told" r="5" cx={x(told.beginsMs)} cy={y(told.lastsMs)} />{/if}
      <path class="chosen" d="M{x(chosen.beginsMs)},{y(chosen.lastsMs)}m-11,0h22m-11,-11v22" />
    </svg>
  </div>
  <div class="across" aria-hidden="true">
    {#each mapTicks(begins, width) as { ms, name } (ms)}<span style:left="{x(ms)}px">{name}</span>{/each}
    <!-- Shown only for the first map of a row, since all share one scale. -->
    <div class="up" style:height="{height}px">
      {#each mapTicks(lasts, height) as { ms, name } (ms)}<span style:top="{y(ms)}px">{name}</span>{/each}
      {#if wording}
        <span class="axis-name">{wording.lasts}</span>
      {:else}
        <span class="axis" style:top="-6px">lasts</span>
        <span class="axis" style:top="{height + 13}px" style:right="18px">begins</span>
      {/if}
    </div>
    {#if wording}<span class="axis-name">{wording.begins}</span>{/if}
  </div>
  <figcaption class:none={!survey.border}>
    {caption.before} <b>{caption.strong}</b>
    {caption.after}{@render children?.()}
  </figcaption>
</figure>

<style>
  figure {
    display: grid;
    grid-row: span 4;
    grid-template-rows: subgrid;
    min-width: 0;
  }
  h2 {
    align-self: end;
    padding-bottom: 8px;
    font-size: 18px;
    font-weight: 640;
    line-height: 1.18;
    text-wrap: balance;
  }
  .chart {
    height: var(--height);
    border-radius: 6px;
    overflow: hidden;
    background: var(--panel);
    box-shadow: 0 0 0 1px var(--hair);
    cursor: crosshair;
  }
  .open {
    box-shadow: 0 0 0 2px var(--ink);
  }
  svg {
    display: block;
  }
  .line {
    stroke: var(--ink);
    stroke-opacity: 0.1;
  }
  .dot {
    fill: var(--holds);
    stroke: var(--panel);
  }
  .harm {
    fill: var(--violated);
  }
  .told {
    fill: var(--panel);
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .chosen {
    stroke: var(--ink);
    stroke-width: 2;
  }
  .across {
    position: relative;
    height: 22px;
    color: var(--soft);
    font: 13px/1 var(--sans);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  span {
    position: absolute;
    top: 7px;
    transform: translateX(-50%);
  }
  .up {
    position: absolute;
    right: 100%;
    bottom: 100%;
    display: var(--up, none);
  }
  .up span {
    right: 9px;
    transform: translateY(-50%);
  }
  .up .axis {
    color: var(--ink);
  }
  figcaption {
    padding-top: 6px;
    color: var(--soft);
    font: 15px/1.25 var(--sans);
  }
  b {
    color: var(--violated-ink);
    font-size: 21px;
    letter-spacing: -0.01em;
    white-space: nowrap;
  }
  .none b {
    color: var(--holds-ink);
  }
  .worded .across {
    height: 40px;
  }
  .axis-name {
    top: 23px;
    left: 50%;
  }
  .up .axis-name {
    inset: 50% calc(var(--scale) - 13px) auto auto;
    writing-mode: vertical-rl;
    transform: translateY(-50%) rotate(180deg);
  }
  .worded b {
    display: block;
  }
  /* A blank map for one fault doesn't mean that the remedy is safe. */
  .worded .none b {
    color: var(--ink);
  }
  @media (max-width: 700px) {
    .worded b {
      font-size: 13px;
    }
    h2 {
      padding-bottom: 4px;
      font-size: 13px;
      letter-spacing: -0.01em;
      text-wrap: wrap;
    }
    .dot,
    .told {
      display: none;
    }
    .up span {
      right: 5px;
    }
    /* The sentence above the maps says it, too. */
    .up .axis {
      display: none;
    }
    figcaption {
      padding-top: 0;
      font-size: 13px;
    }
    b {
      font-size: 15px;
    }
  }
</style>
