<!-- The three columns below the figure: Change, What happened and What if. A phone shows one at a time. -->
<script lang="ts">
  import EventList from '../../views/events/EventList.svelte';
  import Knobs from '../../views/knobs/Knobs.svelte';
  import Variants from './Variants.svelte';
  import type { PhoneColumn, ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    part: PhoneColumn;
    hidden: boolean;
    onwhatif: () => void;
  }
  let { visit, part = $bindable(), hidden, onwhatif }: Props = $props();
  const { run, player } = $derived(visit);

  const parts = { change: 'Change', events: 'What happened', if: 'What if' };
  /** Which columns are expanded. */
  const isFull = $state({ change: false, events: false, if: false });
  const harms = $derived(visit.found?.outcome.facts.filter(({ is }) => is === 'harm') ?? []);
</script>

{#snippet more(id: PhoneColumn, text: string)}
  <button type="button" class="quiet" aria-expanded={isFull[id]} onclick={() => (isFull[id] = !isFull[id])}
    >{isFull[id] ? 'Fewer' : text}</button
  >
{/snippet}

<div class="parts" class:hidden>
  <fieldset class="no-print">
    <legend class="unseen">Below the figure</legend>
    {#each Object.entries(parts) as [value, title] (value)}
      <label><input type="radio" class="invisible" name="part" {value} bind:group={part} />{title}</label>
    {/each}
  </fieldset>
  <section class:chosen={part === 'change'} aria-labelledby="part-change">
    <header class="row">
      <h2 id="part-change">Change</h2>
      {@render more('change', 'More settings')}
    </header>
    <Knobs
      {run}
      isFull={isFull.change}
      onchange={(next) => visit.drag.move({ ...run, ...next, atMs: null })}
      onrest={visit.drag.end}
    />
  </section>
  <section class:chosen={part === 'events'} aria-labelledby="part-events">
    <header class="row">
      <h2 id="part-events">{visit.chain ? 'Why' : 'What happened'}</h2>
      {#if visit.chain}
        <button type="button" class="quiet" onclick={() => visit.showCauses(null)}>Back to the events</button>
      {:else}
        <button type="button" class="quiet" onclick={player.playing ? player.pause : visit.play}
          >{player.playing ? 'Pause' : 'Play'}</button
        >
        {@render more('events', 'All events')}
      {/if}
    </header>
    <EventList
      moments={visit.moments}
      isFull={isFull.events}
      harmsMs={harms.flatMap(({ atMs }) => atMs ?? [])}
      nowMs={visit.isMoved ? player.atMs : null}
      chain={visit.chain}
      onpress={visit.showUntil}
      onseek={visit.follow}
      onask={visit.showCauses}
    />
  </section>
  <section class="no-print" class:chosen={part === 'if'} aria-labelledby="part-if">
    <header class="row">
      <h2 id="part-if">What if …</h2>
      {@render more('if', 'More ideas')}
    </header>
    <Variants {visit} isFull={isFull.if} {onwhatif} />
  </section>
</div>

<style>
  .parts {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 48px;
    margin-top: 8px;
    padding: 6px 0 4px;
    border-top: 1px solid var(--hair);
  }
  fieldset,
  .parts.hidden {
    display: none;
  }
  header {
    gap: 16px;
    min-height: 40px;
  }
  h2 {
    flex: 1;
    font-size: 20px;
    font-weight: 640;
  }
  @media screen and (max-width: 900px) {
    .parts {
      display: block;
      padding: 0;
    }
    fieldset {
      display: flex;
      min-width: 0;
    }
    label {
      position: relative;
      display: grid;
      flex: auto;
      place-items: center;
      min-height: 46px;
      color: var(--soft);
      font: 16px/1.25 var(--sans);
    }
    label:has(:checked) {
      color: var(--ink);
      box-shadow: inset 0 -2px var(--ink);
    }
    label:has(:focus-visible) {
      outline: 2px solid var(--calls);
    }
    input {
      width: 100%;
      height: 100%;
    }
    section:not(.chosen) {
      display: none;
    }
    /* The radio button already shows the title. */
    h2 {
      font-size: 0;
    }
  }
</style>
