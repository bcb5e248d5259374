<!-- One line of code, wherever a story shows one. Colour is for state, so syntax gets only weight. -->
<script lang="ts">
  import type { ListedLine } from '../../../core/pictures/stage/read/code/changes.ts';
  import { tokensOf } from './tokens.ts';

  const { line }: { line: ListedLine } = $props();
  const tags = { '+': 'ins', '-': 'del' };
</script>

<svelte:element
  this={line.sign ? tags[line.sign] : 'span'}
  class="code-text"
  style:--indent={Math.max(0, line.text.search(/\S/))}
>
  <!-- prettier-ignore -->
  <code>{#each tokensOf(line) as { text, kind, isChanged }, at (at)}<span class={[kind, isChanged && 'changed']}>{text}</span>{/each}</code>
</svelte:element>

<style>
  /* A line that wraps hangs under its start. */
  .code-text {
    --hang: calc((var(--indent) + 2) * 1ch);
    display: block;
    flex: auto;
    min-width: 0;
    min-height: 1lh;
    padding-left: var(--hang);
    letter-spacing: -0.025em;
    text-decoration: none;
    text-indent: calc(-1 * var(--hang));
  }
  .code-text > code {
    font: inherit;
    font-variant-ligatures: none;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .keyword,
  .comment,
  del {
    color: color-mix(in srgb, var(--soft) 70%, var(--ink));
  }
  .comment {
    font-style: italic;
  }
  .call {
    font-weight: 600;
  }
  del .call {
    font-weight: inherit;
  }
  .changed {
    background: color-mix(in srgb, var(--holds) 26%, transparent);
    color: var(--ink);
  }
</style>
