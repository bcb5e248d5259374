<!-- The sentences that a run has passed, for a reader who was looking at the picture when they appeared. -->
<script lang="ts">
  import type { BeatStatus } from '../../../player/beat-source.ts';
  import Prose from '../../../player/Prose.svelte';
  import { withoutControls } from './figure-words.ts';

  const { status }: { status: BeatStatus } = $props();
  const earlier = $derived.by(() => {
    const { sentences = [], verdict, isAnswerShown } = status;
    const current = sentences.findIndex(({ isCurrent }) => isCurrent);
    return sentences.slice(0, Math.max(0, verdict || isAnswerShown ? current + 1 : current));
  });
  const count = $derived(earlier.length);
  let list = $state<HTMLElement>();

  // A sentence that has wrapped out of sight is left to screen readers.
  $effect(() => {
    if (!list || count === 0) return;
    const [room, items] = [list, [...list.querySelectorAll('li')]];
    const observer = new ResizeObserver(() => {
      for (const item of items) item.style.clipPath = item.offsetLeft > room.offsetLeft ? 'inset(50%)' : '';
    });
    for (const element of [room, ...items]) observer.observe(element);
    return () => observer.disconnect();
  });
</script>

{#if earlier.length > 0}
  <ol aria-label="Earlier in this run" bind:this={list}>
    {#each earlier as { html }, at (at)}
      <li><b aria-hidden="true">{at + 1}</b><span><Prose html={withoutControls(html)} /></span></li>
    {/each}
  </ol>
{/if}

<style>
  /* A sentence that doesn't fit wraps out of sight, so that none is cut in half. */
  ol {
    display: flex;
    flex: 1 1 0;
    flex-flow: column wrap;
    overflow: clip;
    min-height: 0;
    margin: 0 8px;
    padding: 0;
    color: var(--soft);
    font-size: 15px;
    line-height: 1.25;
  }
  ol::before {
    content: '';
    width: 100%;
    height: 4px;
  }
  li {
    display: flex;
    width: 100%;
    padding-top: 7px;
  }
  b {
    flex: 0 0 17px;
    font-weight: 650;
  }
</style>
