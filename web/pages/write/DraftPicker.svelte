<!-- Opens another of the reader's texts, or deletes the open one. -->
<script lang="ts">
  import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
  import type { EditorDraft } from '../../drafts/drafts.ts';
  import type { OpenDraft } from '../../drafts/open-draft.ts';
  import { confirmDeletion, labelOf } from '../../drafts/wording.ts';
  import { textDrafts } from './text-drafts.ts';

  interface Props {
    text: string;
    openDraft: OpenDraft;
    onopen: (text: string) => void;
  }
  const { text, openDraft, onopen }: Props = $props();
  // The open draft isn't reactive, but it only changes along with the text.
  const openId = $derived(text.trim() === '' ? undefined : openDraft.draft?.id);
  const titleOf = (source: string): string => source.trim().split('\n')[0]!.slice(0, 80);
  const others = (): EditorDraft[] =>
    textDrafts
      .list()
      .filter((draft) => draft.id !== openId && !exampleTexts.some((example) => example.text === draft.text));
  let drafts = $derived.by(() => {
    // Storage isn't reactive either, and this must run again even if the list was empty.
    void openId;
    return others();
  });

  function choose(select: HTMLSelectElement): void {
    const draft = textDrafts.read(select.value);
    select.value = '';
    if (draft) onopen(draft.text);
  }

  function deleteDraft(): void {
    if (!confirmDeletion(titleOf(text))) return;
    openDraft.remove();
    onopen('');
  }
</script>

<svelte:window onstorage={() => (drafts = others())} />

{#if drafts.length > 0}
  <li>
    <select aria-label="Your drafts" onchange={({ currentTarget }) => choose(currentTarget)}>
      <option value="">One of your drafts</option>
      {#each drafts as draft (draft.id)}
        <option value={draft.id}>{labelOf(draft, titleOf(draft.text))}</option>
      {/each}
    </select>
  </li>
{/if}
{#if openId}<li><button type="button" onclick={deleteDraft}>Delete this draft</button></li>{/if}

<style>
  button {
    height: 40px;
  }
  button:hover {
    color: var(--ink);
  }
  select {
    width: 11.5em;
    height: 40px;
    border: 1px solid var(--line);
    border-radius: 10px;
    padding: 0 10px;
    background: var(--ground);
    color: var(--ink);
    font: inherit;
  }
  @media (max-width: 900px) {
    button,
    select {
      height: 44px;
    }
  }
</style>
