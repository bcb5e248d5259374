<!-- A snippet to copy, with notes on the library and the versions that it was tested with. -->
<script lang="ts">
  import type { Snippet } from '../../../../lessons/kit/story/story.ts';
  import CodeText from '../../../player/code/CodeText.svelte';
  import Prose from '../../../player/Prose.svelte';
  import CopyButton from './CopyButton.svelte';

  const { snippet, canCopy }: { snippet: Snippet; canCopy: boolean } = $props();
  const lines = $derived(snippet.code.split('\n'));
  const columns = $derived(Math.max(...lines.map((line) => line.length)));
</script>

{#if snippet.html}<p class="note say"><Prose html={snippet.html} /></p>{/if}
<div class="listing">
  <p class="ran row">
    <span>{snippet.ranWith ? `Tested against this fault with ${snippet.ranWith}.` : snippet.title}</span>
    {#if canCopy}<CopyButton text={snippet.code} />{/if}
  </p>
  <pre role="region" aria-label={snippet.title} style:--columns={columns}>{#each lines as line, at (at)}<CodeText
        line={{ text: `${line}\n` }}
      />{/each}</pre>
</div>

<style>
  .note {
    margin-bottom: var(--gap);
    font: 1.06em/1.35 var(--serif);
  }
  .note :global(code) {
    font: max(13px, 0.84em) var(--mono);
  }
  .listing {
    container-type: inline-size;
    overflow: hidden;
    border: 1px solid var(--hair);
    border-radius: 12px;
    background: var(--panel);
  }
  .ran {
    justify-content: space-between;
    gap: 12px;
    padding: 6px 6px 6px calc(var(--gap) + 4px);
    background: var(--wash);
    font-weight: 600;
  }
  pre {
    margin: 0;
    padding: var(--gap) calc(var(--gap) + 4px);
    /* As large as its lines allow: a character is 0.6 em wide. */
    font: clamp(13px, min(152cqw / var(--columns), 15px), 1.2em) / 1.5 var(--mono);
  }
  @media (max-width: 900px) {
    pre {
      padding-inline: 10px 6px;
      font-size: 13px;
      line-height: 1.35;
    }
  }
</style>
