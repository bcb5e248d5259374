<!-- The calls in flight, a track for each reason why calls failed, and the breakers that were open. -->
<script lang="ts">
  import {
    type CallLoad,
    countsOf,
    during,
    failureRows,
    flightsAt,
    namesOf,
  } from '../../../../core/pictures/recording/load-data.ts';
  import { xOf } from '../../../../core/pictures/timeline/axis.ts';
  import { counted, formatCount } from '../../../../core/text/count.ts';
  import { capitalize } from '../../../../core/text/sentence.ts';
  import Bars from './Bars.svelte';
  import Count from './Count.svelte';
  import { placed, type Scale } from './scale.ts';
  import Track from './Track.svelte';

  const { scale, load, atMs }: { scale: Scale; load: CallLoad; atMs: number } = $props();

  const countHeight = 66;
  const breakersHeight = 72;

  const flights = $derived(placed(load.flights, scale));
  const peak = $derived(countsOf(flights).reduce((most, { count }) => Math.max(most, count), 0));
  const unit = $derived(countHeight / Math.max(3, peak));
  const { value, detail } = $derived(flightsAt(load, atMs));
  const endings = $derived(
    load.endings.filter((ending) => ending.atMs >= scale.axis.fromMs && ending.atMs <= scale.endMs),
  );
  const rows = $derived(failureRows(endings));
  const failed = $derived(rows.reduce((sum, { timesMs }) => sum + timesMs.length, 0));
  const breakers = $derived(placed(load.openBreakers, scale));
  const breakerRows = $derived(breakers.reduce((most, { row }) => Math.max(most, row + 1), 0));
  const breakerHeight = $derived(Math.max(5, Math.min(24, breakersHeight / breakerRows)));
  /** Marks that would cover each other are drawn once. */
  const placesOf = (timesMs: readonly number[]): number[] => [
    ...new Set(timesMs.map((ms) => 2 * Math.round(xOf(scale.axis, ms) / 2))),
  ];
</script>

<Track {scale} height={countHeight + 20} gaps={load.gaps}>
  {#snippet label()}
    <h2>Calls in flight</h2>
    <p><b>{value}</b> {detail}</p>
  {/snippet}
  {#if peak > 0}<span class="peak" style:bottom="{peak * unit}px">peak: {formatCount(peak)}</span>{/if}
  <Count {scale} bars={flights} {unit} mark="calls" />
</Track>

<div>
  <div class="failed">
    <h2>Failed calls</h2>
    <p>{failed === 0 ? 'none' : formatCount(failed)} of {counted(endings.length, 'tries')} in this period</p>
  </div>
  {#each rows as { reason, detail: wait, timesMs } (reason)}
    <Track {scale} height={26}>
      {#snippet label()}
        <p class="reason">
          <span>{capitalize(reason)}{wait && `, ${wait}`}</span> <strong>{formatCount(timesMs.length)}</strong>
        </p>
      {/snippet}
      {#each placesOf(timesMs) as x (x)}<i style:left="{x}px"></i>{/each}
    </Track>
  {/each}
</div>

{#if breakers.length > 0}
  <Track {scale} height={breakerRows * breakerHeight + 2}>
    {#snippet label()}
      <div class="failed">
        <h2>Open breakers</h2>
        <p>{namesOf(during(breakers, atMs)) || 'none at the moment'}</p>
      </div>
    {/snippet}
    <Bars
      {scale}
      bars={breakers}
      rowHeight={breakerHeight}
      markOf={() => 'waits'}
      labelsOf={({ who }) => [`${who}’s breaker`, who]}
    />
  </Track>
{/if}

<style>
  .peak {
    position: absolute;
    inset-inline: 0;
    border-bottom: 1px dotted var(--soft);
    color: var(--soft);
    line-height: 20px;
  }
  .failed {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 10px;
  }
  .reason {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    padding-top: 4px;
  }
  .reason > * {
    color: var(--ink);
  }
  .reason > strong {
    flex: none;
    font-weight: 620;
  }
  i {
    position: absolute;
    top: 8px;
    width: 10px;
    height: 10px;
    margin-left: -5px;
    border: 1px solid var(--ground);
    background: var(--violated);
    rotate: 45deg;
  }
</style>
