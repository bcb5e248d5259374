<!-- A list of the other locks in the same logs. -->
<script lang="ts">
  import type { LocationSummary } from './answer.ts';

  interface Props {
    places: readonly LocationSummary[];
    place: number;
    onpick: (place: number) => void;
  }
  const { places, place, onpick }: Props = $props();
  /** With more than this, the list gets a filter. */
  const most = 8;
  let wanted = $state('');
  const fitting = $derived(
    places.map((place, at) => ({ ...place, at })).filter(({ path }) => path.includes(wanted.trim())),
  );
  const shown = $derived(fitting.slice(0, most));
</script>

<h2>In these logs</h2>
{#if places.length > most}
  <label>Filter by path <input type="search" class="boxed" bind:value={wanted} /></label>
{/if}
<ul>
  {#each shown as { path, when, outcome, at } (at)}
    <li>
      <button type="button" aria-pressed={at === place} onclick={() => onpick(at)}>
        <b>{path}</b> <span>{outcome} · {when}</span>
      </button>
    </li>
  {/each}
</ul>
{#if fitting.length > shown.length}<p>and {fitting.length - shown.length} more</p>{/if}

<style>
  button {
    display: block;
    width: 100%;
    min-height: 44px;
    padding: 6px 10px;
    border-left: 3px solid var(--hair);
    overflow-wrap: anywhere;
  }
  button:hover {
    background: var(--wash);
  }
  button[aria-pressed='true'] {
    border-color: var(--ink);
  }
  b {
    display: block;
    font: 14px/1.5 var(--mono);
  }
  span,
  label,
  p {
    color: var(--soft);
    font: 14px/1.4 var(--sans);
  }
  label {
    display: block;
    padding-bottom: 8px;
  }
  input {
    width: 100%;
    height: 40px;
    padding: 0 10px;
    color: var(--ink);
    font: 15px var(--mono);
  }
</style>
