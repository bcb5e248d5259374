<!-- Help with a beat's goals, for as long as the reader may need it. -->
<script lang="ts">
  import type { BeatPlayer } from './beat-player.svelte.ts';

  const { player }: { player: BeatPlayer } = $props();
  const { isAsking, isDone, isUnderWay, verdict } = $derived(player.status);
</script>

{#if verdict?.isMiss}
  <button type="button" class="quiet link" onclick={() => player.restart()}>Try again</button>
{:else if isAsking || isUnderWay || !isDone}
  <button type="button" class="quiet link" data-show-me onclick={() => player.showMe()}>
    {#if isAsking}Not sure{:else if isUnderWay}{player.state === 'paused' ? 'Continue' : 'Skip'}{:else}Show me{/if}
  </button>
{/if}
