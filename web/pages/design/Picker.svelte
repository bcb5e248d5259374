<!-- Opens an example, a blank design or one of the reader's drafts, and deletes the open draft. -->
<script lang="ts">
  import { confirmDeletion, labelOf } from '../../drafts/wording.ts';
  import { examples, titleOf } from './examples.ts';
  import type { DesignChoice, OpenDesign } from './open-design.svelte.ts';

  const { design, onblank }: { design: OpenDesign; onblank: () => void } = $props();
  const { choice } = $derived(design);
  let drafts = $derived(design.drafts.list(choice.draft));

  function startBlank(): void {
    design.startBlank();
    onblank();
  }

  function deleteDraft(): void {
    if (!confirmDeletion(titleOf(design.code))) return;
    design.deleteDraft();
    onblank();
  }
</script>

<svelte:window onstorage={() => (drafts = design.drafts.list(choice.draft))} />

<div class="row">
  <select
    aria-label="Examples and drafts"
    value={JSON.stringify(choice)}
    onchange={({ currentTarget }) => design.choose(JSON.parse(currentTarget.value) as DesignChoice)}
  >
    {#if !choice.example && !choice.draft}<option value={JSON.stringify(choice)}>
        Link: {titleOf(design.code)}
      </option>{/if}
    {#each examples as [example, code] (example)}
      <option value={JSON.stringify({ example })}>Example: {titleOf(code)}</option>
    {/each}
    {#if drafts.length > 0}
      <optgroup label="Saved in this browser">
        {#each drafts as draft (draft.id)}
          <option value={JSON.stringify({ draft: draft.id })}>
            Draft: {draft.id === choice.draft ? titleOf(design.code) : labelOf(draft, titleOf(draft.text))}
          </option>
        {/each}
      </optgroup>
    {/if}
  </select>
  <button type="button" class="quiet" aria-label="New design" onclick={startBlank}>New</button>
  <button
    type="button"
    class="quiet"
    aria-label="Delete this draft"
    disabled={!choice.draft || design.code.trim() === ''}
    onclick={deleteDraft}
  >
    Delete
  </button>
</div>

<style>
  div {
    flex: 1 1 280px;
    gap: 12px;
    min-width: 0;
    margin-bottom: 10px;
  }
  button {
    flex: none;
    min-width: 40px;
    height: 40px;
  }
  :disabled {
    opacity: 0.5;
  }
  select {
    flex: 1;
    min-width: 0;
    height: 40px;
    border: 1px solid var(--line);
    border-radius: 10px;
    padding: 0 10px;
    background: var(--ground);
    color: var(--ink);
    font: 15px var(--sans);
    text-overflow: ellipsis;
  }
</style>
