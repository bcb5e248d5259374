<!-- Every line that differs between a lesson's broken run and its fixed one. -->
<script lang="ts">
  import type { EndRun } from '../../../../lessons/kit/story/story.ts';
  import CodePanel from '../../../player/code/CodePanel.svelte';
  import Listing from '../../../player/code/Listing.svelte';

  const { changes }: Pick<EndRun, 'changes'> = $props();
</script>

<div class="whole-fix" role="group" aria-label="What changed">
  <p class="title" aria-hidden="true">What changed</p>
  {#each changes as { name, lines }, at (at)}
    {#if changes.length > 1}<p class="owner">{name}</p>{/if}
    <CodePanel><Listing rows={lines.map((line) => ({ line }))} /></CodePanel>
  {/each}
</div>

<style>
  .whole-fix {
    --code-size: clamp(13px, 2vw, 15px);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    margin-bottom: 28px;
    font: 0.88em/1.35 var(--sans);
  }
  .title {
    font-weight: 650;
  }
  .owner {
    color: var(--soft);
  }
</style>
