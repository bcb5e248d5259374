<!-- A fallacy's system. It plays once, while it's on screen. With reduced motion, it shows the result. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
  import { fallacyPicture } from '../../../lessons/extras/fallacy-pictures.ts';
  import { handlePlayerKey } from '../../player/keys.ts';
  import { Player } from '../../player/player.svelte.ts';
  import RunStage from '../../player/RunStage.svelte';
  import Transport from '../../player/Transport.svelte';
  import { playFallacy } from './play-fallacy.ts';

  const { id, isFalse }: { id: Fallacy['id']; isFalse: boolean } = $props();
  const player = new Player();
  onMount(() => void player.load(playFallacy(id, isFalse)));
</script>

<div class="picture" {@attach player.clock}>
  {#if player.frame}
    {@const { stage, position } = player.frame}
    <RunStage
      frame={player.frame}
      isPlaying={player.isPlaying}
      draw={(plan) => fallacyPicture(id, { stage, plan, position, isFalse })}
    />
  {/if}
</div>
<div class="clock no-print" role="presentation" onkeydown={(event) => handlePlayerKey(event, player)}>
  <Transport {player} isBare />
</div>

<style>
  .picture {
    position: relative;
    height: 100%;
  }
  .clock {
    float: right;
    margin-top: 4px;
  }
</style>
