<!-- The permits in use, under the line of their limit. A false holder who exceeds the limit stands above that line. -->
<script lang="ts">
  import { during, type GateLoad, namesOf, permitsAt } from '../../../../core/pictures/recording/load-data.ts';
  import { abbreviate } from '../../../../core/pictures/recording/wording.ts';
  import Bars from './Bars.svelte';
  import Count from './Count.svelte';
  import { fitting, placed, type Scale, widestOf } from './scale.ts';
  import Track from './Track.svelte';

  const { scale, load, atMs }: { scale: Scale; load: GateLoad; atMs: number } = $props();

  const titles = { semaphore: 'Permits in use', lock: 'Holders of the lock', election: 'Leaders' };
  const rowHeight = 30;
  /** More rows than this would be too thin for names, so the holders are then only counted. */
  const mostRows = 6;
  const countHeight = 110;
  const limitLabelWidth = 64;

  const { gate, words, limit, holders, mistaken, excesses, gaps } = $derived(load);
  const rowsOf = (bars: readonly { row: number }[]): number =>
    bars.reduce((most, { row }) => Math.max(most, row + 1), 0);
  const rows = $derived(Math.max(limit ?? 1, rowsOf(holders)));
  const isCounted = $derived(rows > mostRows);
  const unit = $derived(isCounted ? countHeight / rows : rowHeight);
  /** Beside counted holders, a false one has no row of its own under the limit. */
  const bottomOf = (row: number): number =>
    row >= rows ? rows * unit + 3 + (row - rows) * rowHeight : isCounted ? 0 : row * unit;
  const height = $derived(bottomOf(Math.max(rows + 1, rowsOf(mistaken))));
  const names = $derived([...new Set(holders.map(({ who }) => who))]);
  const { value, detail } = $derived(permitsAt(load, atMs));
  /** Only one false belief gets its cause written beside it, and only where no other bar or label is in the way. */
  const explained = $derived.by(() => {
    const all = placed(mistaken, scale);
    const widest = widestOf(all);
    if (!widest?.isExpired || widest.row < rows) return undefined;
    const before = all.filter(({ left }) => left < widest.left).map(({ left, width }) => left + width);
    const room = widest.left - Math.max(limitLabelWidth, ...before);
    return { ...widest, cause: fitting([`${widest.who}’s session expires`, 'session expires'], room) };
  });
  const wrong = $derived(during(mistaken, atMs));
</script>

<Track {scale} {height} {gaps}>
  {#snippet label()}
    <h2>{titles[gate.kind]}</h2>
    <p><b>{value}</b> {detail}</p>
    <p class="harm">{wrong.length > 0 ? `Wrongly claimed by ${namesOf(wrong)}` : ''}</p>
  {/snippet}
  {#each placed(excesses, scale) as { left, width }, at (at)}
    <span class="excess" style:left="{left}px" style:width="{Math.max(3, width)}px">
      {fitting(['too many claim it', 'too many'], width)}
    </span>
  {/each}
  {#if limit !== undefined}<span class="limit" style:bottom="{limit * unit + 1}px">limit: {limit}</span>{/if}
  {#if isCounted}
    <Count {scale} bars={holders} {unit} mark="holds" />
  {:else}
    <Bars
      {scale}
      bars={holders}
      {rowHeight}
      markOf={() => 'holds'}
      labelsOf={({ who, isFrozen }) => [...(isFrozen ? [`${who}, frozen`] : []), who, abbreviate(who, names)]}
    />
  {/if}
  <Bars
    {scale}
    bars={mistaken}
    {rowHeight}
    {bottomOf}
    leastWidth={4}
    markOf={({ isOverLimit }) => (isOverLimit ? 'harm' : 'waits')}
    labelsOf={({ who }) => [
      `${who} wrongly believes it ${words.holds}`,
      `${who}, a false ${gate.kind === 'election' ? 'leader' : 'holder'}`,
      who,
      abbreviate(who, names),
    ]}
  />
  {#if explained}
    <span
      class="cause"
      style:right="{scale.axis.right - explained.left + 6}px"
      style:bottom="{bottomOf(explained.row)}px"
    >
      {explained.cause}
    </span>
  {/if}
</Track>

<style>
  span {
    position: absolute;
  }
  .limit {
    inset-inline: 0;
    border-bottom: 1.5px dashed var(--ink);
    line-height: 20px;
  }
  .cause {
    color: var(--soft);
    line-height: 30px;
    white-space: nowrap;
  }
  .excess {
    inset-block: 0;
    background: color-mix(in srgb, var(--violated) 18%, transparent);
    box-shadow: inset 0 2px var(--violated);
    text-align: center;
  }
  /* The line comes and goes, and the tracks below mustn't move. */
  .harm {
    min-height: 1lh;
  }
</style>
