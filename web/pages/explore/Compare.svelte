<!-- Two runs on one time axis, and where they diverge: two variants, two branches, or a run and a recording. -->
<script lang="ts">
  import { divergenceOf } from '../../../core/pictures/debugger/divergence.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import type { RunResult } from '../../run/job.ts';
  import type { ExploreState } from './visit.svelte.ts';
  import TwoTimelines from './TwoTimelines.svelte';

  const { visit, found }: { visit: ExploreState; found: RunResult } = $props();
  const { run, cursor } = $derived(visit);
  const { other, titles, problem } = $derived(visit.comparison);

  const isReal = $derived(run.beside === 'recorded');
  const divergence = $derived(other && !isReal ? divergenceOf(found.index, other.index) : undefined);

  function stepThrough(isOther: boolean): void {
    visit.showOther(isOther);
    visit.debugging.view = 'stage';
  }
</script>

{#if problem}<p class="label" role="alert">{titles[1]} could not be {isReal ? 'read' : 'run'}: {problem}.</p>{/if}
{#if !isReal}
  <div class="parting row">
    {#if divergence}
      {@const { atMs, sentence } = divergence}
      <p><b>They diverge at {formatClock(atMs, atMs)}.</b> {sentence}</p>
      <button type="button" aria-disabled={cursor.atMs === atMs} onclick={() => cursor.seek(atMs)}>Go there</button>
    {:else if other}
      <p>The two runs are identical.</p>
    {/if}
  </div>
{/if}
{#if other}
  <TwoTimelines figures={[found.figure, other.figure]} {titles} {cursor} onstep={stepThrough} />
{/if}

<style>
  .parting {
    flex: none;
    gap: 16px;
    min-height: 48px;
    font: 16px/1.4 var(--sans);
    color: var(--soft);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  button {
    flex: none;
  }
</style>
