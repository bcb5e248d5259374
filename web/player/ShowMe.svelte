<!-- Help with a beat's goals, for as long as the reader may need it. -->
<script lang="ts">
  import type { BeatPlayer } from './beat-player.svelte.ts';

  const { player }: { player: BeatPlayer } = $props();
  const { isAsking, isDone, isUnderWay, verdict } = $derived(player.status);
  const isHalted = $derived(!isAsking && isUnderWay && player.state === 'paused');
</script>

{#if verdict?.isMiss}
  <button type="button" class="quiet link" onclick={() => player.restart()}>Try again</button>
{:else if isAsking || isUnderWay || !isDone}
  <button type="button" class="quiet link" class:due={isHalted} data-show-me onclick={() => player.showMe()}>
    {#if isAsking}Not sure{:else if isUnderWay}{isHalted ? 'Continue' : 'Skip'}{:else}Show me{/if}
  </button>
{/if}

<style>
  /* The rest of the story is behind this press, so it stands out more than “Go on”. */
  button.quiet.due {
    border-radius: 8px;
    padding-inline: 14px;
    background: var(--ink);
    color: var(--ground);
    text-decoration-line: none;
  }
  /* It grows into the gaps around it, so that no other button moves. */
  @media (max-width: 900px) {
    button.quiet.due {
      height: 40px;
      min-height: 0;
      margin-inline: -4px;
      padding-inline: 4px;
    }
  }
</style>
