<!-- The faults that can be injected into one message. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import type { Flight } from '../../../core/pictures/debugger/messages.ts';
  import Amount from './Amount.svelte';
  import { fitting, type MenuProps, messageOptions } from './options.ts';
  import OptionRow from './OptionRow.svelte';

  const { flight, index, faults, nowMs, nameOf, ondecide }: MenuProps & { flight: Flight } = $props();

  let byMs = $derived(faults.delayMs);
  const options = $derived(fitting(messageOptions(index.flights, flight, byMs), faults.only?.message));
  const when = $derived.by(() => {
    const { sentMs, endMs, lost } = flight;
    if (lost) return 'lost on its way';
    if (endMs === null) return `sent ${formatDuration(nowMs - sentMs)} ago`;
    if (endMs === nowMs) return 'has just arrived';
    if (endMs < nowMs) return `arrived ${formatDuration(nowMs - endMs)} ago`;
    return `arrives in ${formatDuration(endMs - nowMs)}`;
  });
</script>

<p class="label">{nameOf(flight.from)} → {nameOf(flight.to)}, {when}</p>
<ul>
  {#each options as option (option.id)}
    <OptionRow {option} ondecide={(decision) => ondecide([decision])}>
      {#if option.id === 'delay'}<Amount label="Delay" unit="ms" bind:value={byMs} min={0.001} step="any" />{/if}
    </OptionRow>
  {/each}
</ul>

<style>
  ul {
    margin: 8px -10px 0;
  }
  /* The same type as the menu's own items. */
  ul :global(button[aria-disabled='false']) {
    min-height: 44px;
    font: 18px var(--serif);
  }
</style>
