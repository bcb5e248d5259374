<!-- The live state machine of a run. The chart loads when it is first shown. -->
<script lang="ts">
  import type { RunFrame } from '../player/run-source.ts';

  const { frame }: { frame: RunFrame } = $props();
</script>

<div class="live-machine">
  {#await import('../pages/lesson/figure/MachinePanel.svelte') then { default: MachinePanel }}
    <MachinePanel {frame} open={undefined} />
  {:catch}
    <p role="alert">The state machine didn’t load. Check your connection, and reload the page.</p>
  {/await}
</div>

<style>
  div {
    position: relative;
    display: flex;
    flex-direction: column;
    height: 320px;
    margin-bottom: 8px;
  }
  div > :global(select:not([hidden])) {
    position: static;
    align-self: start;
    max-width: 100%;
    border-radius: 8px;
  }
</style>
