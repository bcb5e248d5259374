<script lang="ts">
  import { timeOf } from '../../core/scenario/decision.ts';
  import LiveStrip from '../stage/LiveStrip.svelte';
  import type { Player } from './player.svelte.ts';

  const { player }: { player: Player } = $props();
  const view = $derived.by(() => {
    const { nowMs, headMs, decisions, ghost } = player.frame!.play;
    const pressesMs = decisions.map(timeOf);
    return { nowMs, headMs, pressesMs, ghost: ghost && { label: ghost.setup.title, strip: ghost.strip } };
  });
</script>

<LiveStrip strip={player.frame!.play.strip} {view} onseek={(toMs) => player.seek(toMs)} />
