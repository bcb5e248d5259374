<!-- The steps in which something went wrong, with their clock times, latest first. A press shows that moment. -->
<script lang="ts">
  import type { StageStep } from '../../../../core/pictures/stage/stage.ts';
  import { formatCount } from '../../../../core/text/count.ts';
  import { stepTime } from '../../../../core/text/duration.ts';
  import type { Cursor } from '../../../debugger/cursor.svelte.ts';

  const { steps, troubles, cursor }: { steps: readonly StageStep[]; troubles: readonly number[]; cursor: Cursor } =
    $props();

  const mostAtFirst = 8;
  let showsAll = $state(false);
  const shown = $derived(troubles.toReversed().slice(0, showsAll ? Infinity : mostAtFirst));

  /** A row keeps the focus while the history is trimmed, which changes a step's index but not its time. */
  function keyOf(index: number): string {
    const { atMs } = steps[index]!;
    return `${atMs} ${index - steps.findIndex((step) => step.atMs === atMs)}`;
  }
</script>

{#if troubles.length > 0}
  <section aria-labelledby="troubles">
    <h2 id="troubles">Failures and recoveries, latest first</h2>
    <ol reversed>
      {#each shown as index (keyOf(index))}
        {@const step = steps[index]!}
        <li>
          <button type="button" class="item" aria-current={index === cursor.step} onclick={() => cursor.go(index)}>
            <time>{stepTime(step)}</time>
            <span class:harm={step.isHarm}>{step.text}</span>
          </button>
        </li>
      {/each}
    </ol>
    {#if troubles.length > mostAtFirst}
      <button type="button" class="quiet link no-print" onclick={() => (showsAll = !showsAll)}>
        {showsAll ? 'Show fewer' : `Show all ${formatCount(troubles.length)}`}
      </button>
    {/if}
  </section>
{/if}

<style>
  ol {
    margin: 0 -8px;
    padding: 0;
    list-style: none;
  }
  .item {
    display: flex;
    align-items: baseline;
    gap: 16px;
    width: 100%;
    height: auto;
    padding: 9px 8px;
    font: inherit;
    overflow-wrap: anywhere;
  }
  .item[aria-current='true'] {
    background: var(--wash);
  }
  time {
    flex: none;
    color: var(--soft);
  }
</style>
