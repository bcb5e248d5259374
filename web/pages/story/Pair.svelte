<!-- Two runs, one above the other, on one axis. -->
<script lang="ts">
  import type { Beat } from '../../../lessons/kit/story/story.ts';
  import Figure from '../../figure/Figure.svelte';
  import Prose from './Prose.svelte';

  const { figures }: { figures: (Beat & { kind: 'compare' })['figures'] } = $props();
  const plain = (html: string) => html.replace(/<[^>]*>/g, '');
</script>

{#each figures as { title, note, figure }, i (i)}
  <section class="stack">
    <h3>{title} <span><Prose html={note} /></span></h3>
    <Figure {figure} beside={figures.find((other) => other.figure !== figure)?.figure} title="{title}: {plain(note)}" />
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
  h3 {
    font: 700 17px/1.3 var(--sans);
  }
  span {
    margin-left: 6px;
    color: var(--soft);
    font-size: 15px;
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
