<!-- One line of code, wherever a story shows one. -->
<script lang="ts">
  import type { ListedLine } from '../../../core/pictures/stage/read/code/changes.ts';
  import { lineHtml } from './line-html.ts';

  const { line }: { line: ListedLine } = $props();
  const { html, indent, hang, marker } = $derived(lineHtml(line));
  const tags = { '+': 'ins', '-': 'del' };
</script>

<svelte:element
  this={line.sign ? tags[line.sign] : 'span'}
  class="code-text"
  data-marker={marker}
  style:--indent={indent}
  style:--hang={hang}
>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- lineHtml escapes all text -->
  {@html html}
</svelte:element>
