<!-- The timeline and the transport of the run that has an ending's stage. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { BeatPlayer } from '../../player/beat-player.svelte.ts';
  import Strip from '../../player/Strip.svelte';
  import { withChosenRail } from '../../player/strip-frame.ts';
  import Transport from '../../player/Transport.svelte';
  import TransportButton from '../../player/TransportButton.svelte';
  import EndHandle from './EndHandle.svelte';
  import StateMachine from './StateMachine.svelte';

  interface Props {
    player: BeatPlayer;
    /** Otherwise a small phone gives its room to the words. */
    needsStrip: boolean;
    ondrag: (value: number, isReleased: boolean) => void;
  }
  const { player, needsStrip, ondrag }: Props = $props();
  const { frame, status } = $derived(player);
  const strip = $derived(frame?.strip());
  let hasChart = $state(false);
  const isSmall = new MediaQuery('(max-width: 900px) and (max-height: 780px)');
  const isSpared = $derived(isSmall.current && !needsStrip && !hasChart);
</script>

<div class="support" class:spared={isSpared}>
  {#if frame && hasChart}
    <StateMachine {frame} box={undefined} />
  {:else if isSpared}
    {#if status.strip?.handle}<EndHandle {player} {ondrag} />{/if}
  {:else if strip}
    <Strip
      frame={strip}
      control={status.strip && withChosenRail(status.strip)}
      onseek={(atMs) => player.seek(atMs)}
      {ondrag}
    />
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
  div.support.spared {
    height: auto;
  }
</style>
