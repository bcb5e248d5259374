<script lang="ts">
  import type { Player } from '../../player/player.svelte.ts';
  import TransportButton from '../../player/TransportButton.svelte';

  const { player }: { player: Player } = $props();
</script>

<TransportButton
  icon={player.isPlaying ? 'pause' : 'play'}
  label={player.isPlaying ? 'Pause' : 'Play'}
  onclick={() => player.toggle()}
/>
