<!-- Two runs on one time axis, and where they diverge: two variants, two branches, or a run and a recording. -->
<script lang="ts">
  import { divergenceOf } from '../../../core/frame/branches/divergence.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import CursorFigure from '../../debugger/CursorFigure.svelte';
  import type { RunResult } from '../../run/job.ts';
  import type { ExploreState } from './visit.svelte.ts';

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
  {@const figures = [found.figure, other.figure] as const}
  {#each figures as figure, i (i)}
    <header class="row">
      <h2 class="capitalized">{titles[i]}</h2>
      <button type="button" class="quiet" onclick={() => stepThrough(i === 1)}>
        Step through it<span class="unseen">: {titles[i]}</span>
      </button>
    </header>
    <CursorFigure {figure} title={titles[i] ?? ''} beside={figures[1 - i]!} {cursor} />
  {/each}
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
  h2 {
    flex: 1;
    font: 600 15px/1.4 var(--sans);
  }
</style>
