<!-- The run as a list of events in words. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { formatClock } from '../../../core/text/duration.ts';
  import { type Moment, keyMoments } from '../../../core/frame/narration/moments.ts';
  import type { Chain } from '../../../core/frame/narration/why.ts';
  import Why from '../why/Why.svelte';

  interface Props extends Omit<ComponentProps<typeof Why>, 'chain'> {
    moments: readonly Moment[];
    /** Shows all moments instead of the five most important. */
    isFull: boolean;
    harmsMs: readonly number[];
    /** Null: no cursor. */
    nowMs: number | null;
    /** The causes of the selected event, shown instead of the list. */
    chain: Chain | null;
    onpress: (atMs: number) => void;
  }
  const { moments, isFull, harmsMs, nowMs, chain, onpress, onseek, onask }: Props = $props();

  /** Figures round to whole milliseconds. */
  const isHarm = ({ atMs }: Moment) => harmsMs.some((harmMs) => Math.abs(harmMs - atMs) < 1);
  const shown = $derived(isFull ? moments : keyMoments(moments, isHarm));
  const current = $derived(nowMs === null ? undefined : shown.findLast(({ atMs }) => atMs <= nowMs));
  const timeOf = (atMs: number) =>
    isFull || atMs < 1000 ? formatClock(atMs, moments.at(-1)?.atMs) : `${Number((atMs / 1000).toFixed(1))} s`;

  /** Keeps the current row and its neighbours visible, without scrolling the page. */
  function keepOnView({ offsetTop: top, offsetHeight: height, parentElement: list }: HTMLElement): void {
    if (list) list.scrollTop = Math.min(top - height, Math.max(list.scrollTop, top + 2 * height - list.clientHeight));
  }
</script>

{#if chain}
  <Why {chain} {onseek} {onask} />
{:else}
  <ol class:full={isFull}>
    {#each shown as moment (moment.atMs)}
      <li {@attach moment === current && keepOnView}>
        <button
          type="button"
          class="event bare row"
          class:harm={isHarm(moment)}
          aria-current={moment === current ? 'step' : undefined}
          onclick={() => onpress(moment.atMs)}
        >
          <span class="at">{timeOf(moment.atMs)}</span>
          <span>{moment.caption}</span>
        </button>
        <button type="button" class="quiet why" aria-label="Why: {moment.caption}" onclick={() => onask(moment.seq)}
          >Why?</button
        >
      </li>
    {/each}
  </ol>
{/if}

<style>
  .full {
    position: relative;
    max-height: 420px;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  li {
    position: relative;
    display: flex;
  }
  .event {
    flex: 1;
    padding: 2px 0;
    font-size: 16px;
    text-align: left;
    outline-offset: -2px;
  }
  .event:hover {
    text-decoration: underline var(--line);
    text-underline-offset: 4px;
  }
  .at {
    flex: none;
    width: 62px;
    color: var(--soft);
    font-weight: 400;
    font-variant-numeric: tabular-nums;
  }
  li:has([aria-current]) {
    background: var(--wash);
  }
  .why {
    outline-offset: -2px;
  }
  /* Shown on hover or focus. */
  @media (hover: hover) {
    .why {
      position: absolute;
      inset: 0 0 0 auto;
      padding: 0 8px;
      background: var(--wash);
    }
    li:not(:hover, :focus-within) .why {
      opacity: 0;
    }
  }
</style>
