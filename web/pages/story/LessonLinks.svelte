<!-- The ways from a primer into the lessons. -->
<script lang="ts">
  import type { LiveStory } from '../../../lessons/kit/story/live-beats.ts';
  import Prose from '../../player/Prose.svelte';

  const { lessons }: Pick<LiveStory['ending'], 'lessons'> = $props();
</script>

<h3>Now see how it fails</h3>
<ul>
  {#each lessons as { id, html } (id)}
    <li><a class="row" href="./{id}.html"><span><Prose {html} /></span></a></li>
  {/each}
</ul>

<style>
  h3 {
    color: var(--soft);
    font: 600 1em/1.2 var(--sans);
  }
  a {
    justify-content: space-between;
    gap: 12px;
    min-height: max(40px, 2.8em);
    padding-block: calc(var(--gap) * 0.55);
    border-top: 1px solid var(--hair);
    color: var(--soft);
    font: max(14px, 0.9em) / 1.2 var(--sans);
  }
  a :global(b) {
    display: block;
    color: var(--ink);
    font-size: 1.1em;
    font-weight: 600;
  }
  a::after {
    content: '→' / '';
    color: var(--soft);
  }
  a:hover :global(b) {
    color: var(--calls-ink);
  }
</style>
