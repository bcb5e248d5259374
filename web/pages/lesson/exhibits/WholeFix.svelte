<!-- Every line that differs between a lesson's broken run and its fixed one. -->
<script lang="ts">
  import type { EndRun } from '../../../../lessons/kit/story/story.ts';
  import CodePanel from '../../../player/code/CodePanel.svelte';
  import Listing from '../../../player/code/Listing.svelte';

  const { changes }: Pick<EndRun, 'changes'> = $props();
</script>

<p class="title" aria-hidden="true">What changed</p>
<div class="whole-fix" role="group" aria-label="What changed">
  {#each changes as { name, lines }, at (at)}
    <div>
      {#if changes.length > 1}<p>{name}</p>{/if}
      <CodePanel><Listing rows={lines.map((line) => ({ line }))} /></CodePanel>
    </div>
  {/each}
</div>

<style>
  .whole-fix {
    --gap: 12px;
    --code-size: 13px;
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 440px), 1fr));
    gap: 8px 20px;
  }
  .title {
    padding-block: 12px 6px;
    font-weight: 650;
  }
  div p {
    padding-bottom: 3px;
    color: var(--soft);
  }
  @container (width > 700px) {
    .whole-fix {
      --code-size: 14.5px;
    }
  }
</style>
