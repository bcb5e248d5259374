<!-- A machine's possible transitions, with a progress bar for each timer. Hovering over a row previews its target. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { ChartNow, RowNow } from '../../../core/frame/views/statechart.ts';
  import { countFittingRows, toPlainEnglish } from './machine-display.ts';

  interface Props {
    now: ChartNow;
    nowMs: number;
    /** The height available for all rows, and the minimum for each, in pixels. */
    room: number;
    least: number;
    /** The hovered or focused row, or null. */
    onpreview: (row: RowNow | null) => void;
    onfollow: (row: RowNow) => void;
  }
  const { now, nowMs, room, least, onpreview, onfollow }: Props = $props();

  let all = $state(false);
  let width = $state(0);

  const leading = $derived(now.rows.filter(({ row }) => row.targets.length > 0));
  /** As many as fit; transitions of outer states come last. */
  const shown = $derived(all ? leading : leading.slice(0, countFittingRows(leading, width - 110, room, least)));
  const staying = $derived(
    now.rows.filter(({ row }) => row.targets.length === 0).map(({ row }) => toPlainEnglish(row.label)),
  );
  const last = (path: string) => path.slice(path.lastIndexOf('.') + 1);
  const targetOf = ({ row, path }: RowNow) =>
    row.targets[0] === path ? 'starts over' : toPlainEnglish(row.targets.map(last).join(' and '));
</script>

<ul bind:clientWidth={width} style:--least="{least}px" aria-label="What may come next">
  {#each shown as transition (`${transition.path} ${transition.row.targets.join()}`)}
    <li>
      <button
        type="button"
        class="bare item"
        onpointerenter={() => onpreview(transition)}
        onpointerleave={() => onpreview(null)}
        onfocus={() => onpreview(transition)}
        onblur={() => onpreview(null)}
        onclick={() => onfollow(transition)}
      >
        <span class="event">{toPlainEnglish(transition.row.label)}</span>
        <span class="target">
          <span class="unseen">leads to</span><span aria-hidden="true">→</span>
          {targetOf(transition)}
          {#if transition.dueMs !== null}
            <small>{transition.dueMs > nowMs ? `in ${formatDuration(transition.dueMs - nowMs)}` : 'due'}</small>
          {/if}
        </span>
        {#if transition.part !== null}
          <span class="track"><span class="bar" style:transform="scaleX({transition.part})"></span></span>
        {/if}
      </button>
    </li>
  {/each}
</ul>
{#if shown.length < leading.length}
  <button type="button" class="plain" style:min-height="{least}px" onclick={() => (all = true)}
    >and {leading.length - shown.length} more</button
  >
{/if}
{#if staying.length > 0 && shown.length <= 4}<p class="label">Stays in this state on: {staying.join(', ')}.</p>{/if}

<style>
  .plain {
    padding: 2px 6px;
    font-size: 12.5px;
    color: var(--soft);
  }
  li button {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 0 10px;
    width: 100%;
    min-height: var(--least);
    padding: 2px 6px;
    border-top: 1px solid var(--hair);
    border-radius: 0;
    font: 12.5px/1.25 var(--sans);
  }
  li button:focus-visible {
    background: var(--wash);
  }
  li:first-child button {
    border-color: transparent;
  }
  .event {
    overflow-wrap: anywhere;
    color: var(--soft);
  }
  .target {
    font-weight: 600;
    text-align: right;
  }
  small {
    display: block;
    font-size: 11.5px;
    font-weight: 400;
    font-variant-numeric: tabular-nums;
    color: var(--waits-ink);
  }
  .track {
    grid-column: 1 / -1;
    height: 4px;
    border-radius: 2px;
    background: var(--hair);
    overflow: hidden;
  }
  .bar {
    display: block;
    height: 100%;
    background: var(--waits);
    transform-origin: left;
  }
  p {
    padding: 6px 6px 0;
    font-size: 12px;
  }
</style>
