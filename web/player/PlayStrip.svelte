<script lang="ts">
  import { timeOf } from '../../core/scenario/decision.ts';
  import LiveStrip from '../stage/LiveStrip.svelte';
  import type { PlayFrame } from '../../lessons/kit/source/open/status.ts';

  const { frame, onseek }: { frame: PlayFrame; onseek: (toMs: number) => void } = $props();
  const view = $derived.by(() => {
    const { nowMs, headMs, decisions, ghost } = frame.play;
    const pressesMs = decisions.map(timeOf);
    return { nowMs, headMs, pressesMs, ghost: ghost && { label: ghost.setup.title, strip: ghost.strip } };
  });
</script>

<LiveStrip strip={frame.play.strip} {view} {onseek} />
