<!-- The foot of a lesson: other ways into it, the running example, and its sources. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Prose from '../../player/Prose.svelte';
  import type { ColumnStory } from './column-story.ts';
  import ExampleInvitation from './ExampleInvitation.svelte';

  interface Props {
    story: ColumnStory;
    /** The links that need scripts. */
    children?: Snippet;
  }
  const { story, children }: Props = $props();
  const note = $derived(story.column.blocks.find((block) => block.is === 'note'));
</script>

<div class="closing">
  {@render children?.()}
  {#if story.example}<ExampleInvitation subject={story.example} />{/if}
  {#if note && 'html' in note}<div class="note say"><Prose html={note.html} /></div>{/if}
</div>
