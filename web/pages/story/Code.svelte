<!-- A snippet to copy, with notes on the library and the versions that it was tested with. -->
<script lang="ts">
  import type { Snippet } from '../../../lessons/kit/story/story.ts';
  import { copyText } from '../../storage/clipboard.ts';
  import Prose from '../../player/Prose.svelte';

  const { snippet }: { snippet: Snippet } = $props();
  /** Alternating code and comments. */
  const parts = $derived(snippet.code.split(/((?<=^| )(?:#|\/\/) .*)/m));
  let isCopied = $state(false);

  /** The arrow keys scroll the code; they don't turn the page. */
  function keepArrows(event: KeyboardEvent): void {
    if (event.key.startsWith('Arrow')) event.stopPropagation();
  }
</script>

<p class="note"><Prose html={snippet.html} /></p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<pre tabindex="0" role="region" aria-label={snippet.title} onkeydown={keepArrows}><code
    >{#each parts as part, at (at)}<span class:comment={at % 2 === 1}>{part}</span>{/each}</code
  ></pre>
<p class="ran row">
  <span>Tested against this fault with {snippet.ranWith}.</span>
  <button type="button" class="quiet" onclick={async () => (isCopied = await copyText(snippet.code))}>
    <span aria-live="polite">{isCopied ? 'Copied' : 'Copy'}</span>
  </button>
</p>

<style>
  .note {
    margin-bottom: 10px;
    font-size: max(15px, 0.85rem);
    line-height: 1.4;
  }
  .note :global(code) {
    font: 0.84em var(--mono);
  }
  .note :global(a) {
    text-decoration: underline;
  }
  pre {
    min-height: 0;
    margin: 0;
    overflow: auto;
    border-radius: 10px;
    padding: 12px 16px;
    background: var(--wash);
    font: max(13px, 0.65rem)/1.55 var(--mono);
  }
  code {
    font: inherit;
  }
  .comment {
    color: var(--soft);
  }
  .ran {
    justify-content: space-between;
    gap: 16px;
    color: var(--soft);
    font: max(14px, 0.7rem)/1.25 var(--sans);
  }
  @media (max-width: 900px) {
    .note {
      margin-bottom: 6px;
      font-size: 15px;
      line-height: 1.32;
    }
    pre {
      padding: 8px 10px;
      line-height: 1.35;
    }
    .ran {
      font-size: 13px;
    }
  }
</style>
