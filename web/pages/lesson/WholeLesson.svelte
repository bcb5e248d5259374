<!-- All of a lesson, with a still of each figure, for a browser without scripts and for paper. Only the build renders it. -->
<script lang="ts">
  import Prose from '../../player/Prose.svelte';
  import Blocks from './Blocks.svelte';
  import Closing from './Closing.svelte';
  import type { ColumnStory } from './column-story.ts';
  import NextCard from './NextCard.svelte';
  import Title from './Title.svelte';
  import { wayOn } from './way-on.ts';

  /** `stills` has the HTML of each beat, by its id. */
  const { story, stills }: { story: ColumnStory; stills: Record<string, string> } = $props();
  /** Paper has no card, so the closing question stays in the prose. The card's picture would need a script. */
  const onward = $derived(wayOn({ next: story.next, column: { heading: '', blocks: [] } }));
</script>

<header class="plain no-print"><a class="name" href="./">Zootrope</a> <a href="./manual.html">Manual</a></header>
<main class="column whole">
  <Title {story} />
  <Blocks {story} blocks={story.column.blocks}>
    {#snippet beat({ id, was = [], kind, heading })}
      <figure class="retold say {kind}" {id}>
        <figcaption>
          {#each was as former (former)}<span id={former}></span>{/each}{heading}
        </figcaption>
        <Prose html={stills[id]!} />
      </figure>
      {#if kind === 'end'}<NextCard {...onward} />{/if}
    {/snippet}
  </Blocks>
  <Closing {story} />
</main>
