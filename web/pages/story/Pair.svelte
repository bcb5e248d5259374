<!-- Two runs, one above the other, on one axis. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { Beat } from '../../../lessons/kit/story/story.ts';
  import Figure from '../../figure/Figure.svelte';
  import Prose from '../../player/Prose.svelte';

  interface Props {
    figures: (Beat & { kind: 'end' })['figures'];
    /** On a small phone, shows one run at a time. The captions switch between them. */
    canFold?: boolean;
  }
  const { figures, canFold = false }: Props = $props();
  const small = new MediaQuery('(max-width: 900px) and (max-height: 780px)');
  const folds = $derived(canFold && small.current && figures.length > 1);
  let shown = $derived(figures.length - 1);
  const plain = (html: string) => html.replace(/<[^>]*>/g, '');
</script>

{#each figures as { title, note, figure }, i (i)}
  {@const isFolded = folds && shown !== i}
  <section class="stack" class:folded={isFolded}>
    {#snippet caption()}{title} <span><Prose html={note} /></span>{/snippet}
    <h3>
      {#if folds}<label class="row">
          <input
            type="radio"
            name="run"
            checked={!isFolded}
            onchange={() => (shown = i)}
            onkeydown={(event) => event.stopPropagation()}
          /><b>{@render caption()}</b>
        </label>{:else}{@render caption()}{/if}
    </h3>
    {#if !isFolded}
      <Figure
        {figure}
        beside={figures.find((other) => other.figure !== figure)?.figure}
        title="{title}: {plain(note)}"
      />
    {/if}
  </section>
{/each}

<style>
  section {
    flex: 1;
    gap: 6px;
  }
  section + section {
    margin-top: 10px;
  }
  .folded {
    flex: none;
  }
  label {
    min-height: 32px;
  }
  b {
    font: inherit;
  }
  input {
    margin: 0 8px 0 0;
    accent-color: var(--ink);
  }
  h3 {
    font: 700 max(15px, 0.85rem)/1.3 var(--sans);
  }
  span {
    margin-left: 6px;
    color: var(--soft);
    font-size: max(15px, 0.75rem);
    font-weight: 500;
  }
  @media (max-width: 900px) {
    section {
      gap: 0;
    }
    section + section {
      margin-top: 4px;
    }
    h3 {
      font-size: 14px;
    }
    span {
      font-size: 13px;
    }
  }
</style>
