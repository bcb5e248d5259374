<!-- Every participant's fields at the current step. Those that the step has changed are marked. -->
<script lang="ts">
  import type { ColumnFields } from '../../../core/authoring/design/diagram/row-fields.ts';
  import { keepInView } from '../../debugger/keep-in-view.ts';

  const { columns }: { columns: ColumnFields[] } = $props();
  const firstChanged = $derived(columns.find(({ fields }) => fields.some(({ isChanged }) => isChanged)));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="fields no-print" role="group" aria-label="Fields" tabindex="0">
  {#each columns as column (column.id)}
    <p {@attach column === firstChanged && keepInView}>
      <b>{column.name}</b>
      {#each column.fields as { text, isChanged }, at (at)}
        <svelte:element this={isChanged ? 'mark' : 'span'}>{text}</svelte:element>
      {:else}<span class="none">nothing</span>{/each}
    </p>
  {/each}
</div>

<style>
  .fields {
    position: relative;
    flex: none;
    max-height: min(132px, 16svh);
    overflow-y: auto;
    border-bottom: 1px solid var(--hair);
    padding: 4px 0;
    font: 13px/20px var(--mono);
    overflow-wrap: anywhere;
    scrollbar-width: thin;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    column-gap: 6px;
  }
  b {
    font: 600 13px/20px var(--sans);
  }
  span,
  mark {
    border-radius: 4px;
    padding: 0 4px;
  }
  mark {
    background: color-mix(in srgb, var(--calls) 18%, transparent);
    color: inherit;
    font-weight: 700;
  }
  .none {
    color: var(--soft);
  }
</style>
