<!-- Copies a link to the run on the stage. -->
<script lang="ts">
  import type { BeatPlayer } from '../../player/beat-player.svelte.ts';
  import TransportButton from '../../player/TransportButton.svelte';
  import { copyLink } from '../../storage/clipboard.ts';

  const { player }: { player: BeatPlayer } = $props();
  let isCopied = $state(false);

  async function copy(): Promise<void> {
    isCopied = await copyLink(new URL(player.source?.bookmark().hash ?? location.hash, location.href).href);
    setTimeout(() => (isCopied = false), 2500);
  }
</script>

<TransportButton icon={isCopied ? 'copied' : 'link'} label={isCopied ? 'Copied' : 'Copy link'} onclick={copy} />
