<!-- A column's blocks, from the top down. The live page and the page without scripts differ only in how they draw a beat. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ColumnBlock } from '../../../lessons/kit/story/column.ts';
  import Prose from '../../player/Prose.svelte';
  import type { ColumnBeat, ColumnStory } from './column-story.ts';
  import FiftyRuns from './exhibits/FiftyRuns.svelte';
  import Incident from './exhibits/Incident.svelte';
  import Program from './exhibits/Program.svelte';
  import TestedCode from './exhibits/TestedCode.svelte';

  interface Props {
    story: ColumnStory;
    blocks: readonly ColumnBlock[];
    beat: Snippet<[ColumnBeat]>;
    /** The next story. The closing question about it stands on the card that leads there. */
    next?: string | undefined;
  }
  const { story, blocks, beat, next }: Props = $props();

  /** Several paragraphs can explain one term, and each popover needs an id of its own. */
  const withOwnTerms = (html: string, path: string): string => html.replaceAll('="term-', `="term${path}-`);
</script>

{#snippet column(list: readonly ColumnBlock[], path: string)}
  {#each list as block, at (at)}
    {#if block.is === 'chapter'}
      <h2 id={block.id}><a href="#{block.id}">{block.text}</a></h2>
    {:else if block.is === 'prose' && !(next && block.leadsTo === next)}
      <div class="prose say"><Prose html={withOwnTerms(block.html, `${path}-${at}`)} /></div>
    {:else if block.is === 'beat'}
      {@render beat(story.beats.find(({ id }) => id === block.id)!)}
    {:else if block.is === 'incident'}
      <Incident {...block} />
    {:else if block.is === 'fifty-runs'}
      <FiftyRuns {...block} />
    {:else if block.is === 'code'}
      <Program {...block} />
    {:else if block.is === 'snippets'}
      <TestedCode snippets={story.snippets ?? []} />
    {:else if block.is === 'aside'}
      <details class="aside wide" id={block.id}>
        <summary><span>{block.text}</span> <small>Optional</small></summary>
        {@render column(block.blocks, `${path}-${at}`)}
      </details>
    {/if}
  {/each}
{/snippet}

{@render column(blocks, '')}
