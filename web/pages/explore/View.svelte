<!-- One view of the run at the cursor, loaded when it is first asked for. -->
<script lang="ts">
  import { frontAt } from '../../../core/frame/stage/cast.ts';
  import type { RunResult } from '../../run/job.ts';
  import type { View } from '../../views/registry.ts';
  import type { ExploreState } from './visit.svelte.ts';

  const { view, found, visit }: { view: View; found: RunResult; visit: ExploreState } = $props();
  const { player } = $derived(visit);

  /** The same names are the same value, however often they are asked for. */
  const front = $derived(frontAt(found.index.line, player.atMs, 5, visit.selected).join('\n'));
  const names = $derived(front.split('\n'));
  const noRecord: ReadonlySet<number> = new Set();
</script>

<div>
  {#await view.load() then { default: Shown }}
    <Shown
      index={found.index}
      machines={found.machines}
      {names}
      nowMs={player.atMs}
      endMs={player.endMs}
      selected={visit.selected}
      lit={visit.chain?.seqs ?? noRecord}
      onselect={visit.select}
      onseek={player.halt}
    />
  {/await}
</div>

<style>
  div {
    min-height: 300px;
  }
</style>
