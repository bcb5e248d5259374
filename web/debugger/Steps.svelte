<!-- The steps of a run as sentences, or the causes of one. The arrow keys move through the steps, so only the current one is a tab stop. -->
<script lang="ts">
  import { stepTime } from '../../core/text/duration.ts';
  import type { Debugging } from './debugging.svelte.ts';
  import { keepInView } from './keep-in-view.ts';
  import Why from './Why.svelte';

  const { debugging }: { debugging: Debugging } = $props();
  const { stage, cursor, chain, showCauses } = $derived(debugging);
</script>

{#if chain}
  <div class="title row">
    <h2>Why</h2>
    <button type="button" class="quiet" onclick={() => showCauses(null)}>Back to the steps</button>
  </div>
  <Why {chain} onseek={cursor.seek} onask={showCauses} />
{:else}
  <ol aria-label="Steps">
    {#each stage.steps as { atMs, clock, text, isHarm }, i (i)}
      <li {@attach i === cursor.step && keepInView}>
        <button
          type="button"
          class="bare"
          class:harm={isHarm}
          data-steps
          tabindex={i === cursor.step ? 0 : -1}
          aria-current={i === cursor.step ? 'step' : undefined}
          onclick={() => cursor.go(i)}
        >
          <span class="at">{stepTime({ atMs, clock }, stage.steps.at(-1)?.atMs)}</span>
          <span>{text}</span>
        </button>
      </li>
    {/each}
  </ol>
{/if}

<style>
  .title {
    position: sticky;
    z-index: 1;
    top: -8px;
    background: var(--ground);
  }
  h2 {
    flex: 1;
    font-size: 17px;
  }
  ol {
    position: relative;
    height: 100%;
    max-height: 70vh;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  li button {
    display: grid;
    grid-template-columns: minmax(4em, max-content) 1fr;
    overflow-wrap: anywhere;
    align-content: center;
    width: 100%;
    padding: 6px 8px;
    font-size: 1em;
    line-height: 1.3;
    text-align: left;
    outline-offset: -2px;
  }
  li button:hover,
  li button[aria-current] {
    background: var(--wash);
  }
  li button[aria-current] {
    box-shadow: inset 3px 0 var(--calls);
  }
  .at {
    padding-right: 4px;
    color: var(--soft);
    font-weight: 400;
    font-variant-numeric: tabular-nums;
  }
</style>
