<!-- The timeline and the transport of the run that has an ending's stage. -->
<script lang="ts">
  import type { BeatPlayer } from '../../player/beat-player.svelte.ts';
  import { Strip } from '../../player/drawings.ts';
  import Transport from '../../player/Transport.svelte';
  import TransportButton from '../../player/TransportButton.svelte';
  import StateMachine from './StateMachine.svelte';

  interface Props {
    player: BeatPlayer;
    /** Otherwise a small phone gives its room to the words. */
    needsStrip: boolean;
  }
  const { player, needsStrip }: Props = $props();
  const { frame, status } = $derived(player);
  const strip = $derived(frame?.strip());
  let hasChart = $state(false);
</script>

<div class="support" class:spared={!needsStrip && !hasChart}>
  {#if frame && hasChart}
    <StateMachine {frame} box={undefined} />
  {:else if strip}
    <Strip frame={strip} control={status.strip} onseek={(atMs) => player.seek(atMs)} />
  {/if}
</div>
<div class="clock">
  <Transport {player}>
    <TransportButton
      icon="machine"
      label="State machine"
      aria-pressed={hasChart}
      onclick={() => (hasChart = !hasChart)}
    />
  </Transport>
</div>

<style>
  @media (max-width: 900px) and (max-height: 780px) {
    .spared {
      display: none;
    }
  }
</style>
