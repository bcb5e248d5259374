<!-- The winning remedy as code, in the reader's library. -->
<script lang="ts">
  import type { Snippet } from '../../../lessons/kit/story/story.ts';
  import Code from './Code.svelte';
  import { preferredSnippet, rememberLanguage } from './snippet-language.ts';

  const { snippets }: { snippets: readonly Snippet[] } = $props();

  let chosen = $state.raw<Snippet>();
  const shown = $derived(chosen ?? preferredSnippet(snippets) ?? snippets[0]!);

  function choose(snippet: Snippet): void {
    chosen = snippet;
    rememberLanguage(snippet);
  }
</script>

{#if snippets.length > 1}
  <div class="row wrap" role="group" aria-label="The fix, in your library">
    <h3>The fix in</h3>
    {#each snippets as snippet (snippet.library)}
      <button type="button" aria-pressed={snippet === shown} onclick={() => choose(snippet)}>{snippet.library}</button>
    {/each}
  </div>
{/if}
{#key shown}<Code snippet={shown} />{/key}

<style>
  div {
    gap: 0 1.2em;
    margin-bottom: var(--gap);
    box-shadow: inset 0 -1px var(--hair);
  }
  h3 {
    font: 640 1.2em/1.15 var(--serif);
  }
  button {
    min-width: 40px;
    height: 44px;
    color: var(--soft);
    font-weight: 650;
    text-align: center;
  }
  button:hover {
    color: var(--ink);
  }
  button[aria-pressed='true'] {
    box-shadow: inset 0 -3px var(--ink);
    color: var(--ink);
  }
  @media (max-width: 600px) {
    h3 {
      display: none;
    }
  }
</style>
