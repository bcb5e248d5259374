<!-- The stage of the home page's running system. It keeps the page's own button and reply up to date. -->
<script lang="ts">
  import type { Player } from '../../player/player.svelte.ts';
  import RunStage from '../../player/RunStage.svelte';
  import type { HeroRun } from './hero-play.ts';

  const { player, reply, toggle }: { player: Player<HeroRun>; reply: HTMLElement; toggle: HTMLElement } = $props();
  // The run isn't reactive, so it is read again with each frame.
  const { html, isBroken } = $derived.by(() => {
    const run = player.frame && player.source;
    return { html: run!.reply, isBroken: run!.isBroken };
  });

  $effect(() => {
    // Writing the same words would announce them again.
    if (reply.innerHTML !== html) reply.innerHTML = html;
    toggle.toggleAttribute('data-on', isBroken);
  });
</script>

<div style:position="relative" style:height="100%" {@attach player.clock}>
  <RunStage frame={player.frame!} isPlaying={player.isPlaying} />
</div>
