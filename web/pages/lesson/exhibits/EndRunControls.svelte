<!-- What plays one run of an ending, and its state machine. The chart loads when it is first shown. -->
<script lang="ts">
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import Playback from '../figure/Playback.svelte';

  const { player }: { player: BeatPlayer } = $props();
  const { frame } = $derived(player);
  let showsMachine = $state(false);
</script>

<Playback {player} {showsMachine} onmachine={() => (showsMachine = !showsMachine)} />
{#if showsMachine && frame}
  <div class="live-machine">
    {#await import('../figure/MachinePanel.svelte') then { default: MachinePanel }}
      <MachinePanel {frame} open={undefined} />
    {:catch}
      <p role="alert">The state machine didn’t load. Check your connection, and reload the page.</p>
    {/await}
  </div>
{/if}

<style>
  .live-machine {
    position: relative;
    display: flex;
    flex-direction: column;
    height: 320px;
    margin-bottom: 8px;
  }
  .live-machine > :global(select:not([hidden])) {
    position: static;
    align-self: start;
    max-width: 100%;
    border-radius: 8px;
  }
</style>
