<!-- Two runs on one time axis, and where they diverge: two variants, two branches, or a run and a recording. -->
<script lang="ts">
  import { divergenceOf } from '../../../core/frame/branches/divergence.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import type { TraceIndex } from '../../../core/frame/trace-index.ts';
  import { besideOf, type RunAddress } from '../../address/address.ts';
  import { describeDecisions } from '../../branches/decisions.ts';
  import CursorFigure from './CursorFigure.svelte';
  import type { RunResult } from '../../run/job.ts';
  import { readRecorded, runOnce } from '../../run/runner.ts';
  import { failureMessage } from '../../worker.ts';

  interface Props {
    run: RunAddress;
    /** The result of `run`. */
    found: RunResult;
    nowMs: number;
    onseek: (atMs: number) => void;
    /** Reports the end of the other run, which may be the longer one. */
    onend: (endMs: number) => void;
  }
  const { run, found, nowMs, onseek, onend }: Props = $props();

  let other = $state.raw<RunResult | null>(null);
  let problem = $state('');
  const isReal = $derived(run.beside === 'recorded');
  const beside = $derived(besideOf(run));
  const divergence = $derived(other && !isReal ? divergenceOf(found.index, other.index) : undefined);

  const titles = $derived.by(() => {
    if (isReal) return ['Simulated', `On ${other?.index.header.ensemble ?? 'a real ensemble'}`] as const;
    if (!beside || beside.variant !== run.variant) return [run.variant.title, beside?.variant.title ?? ''] as const;
    const shared = run.sharedCount ?? run.decisions.length - 1;
    const describe = (decisions: RunAddress['decisions'], { flights }: TraceIndex) =>
      describeDecisions(decisions, { lesson: run.lesson, flights }) || 'Without that';
    return [
      describe(run.decisions.slice(shared), found.index),
      describe(run.instead ?? [], (other ?? found).index),
    ] as const;
  });

  $effect(() => {
    const controller = new AbortController();
    other = null;
    problem = '';
    const load = isReal ? readRecorded(run, controller.signal) : beside && runOnce(beside, controller.signal);
    load?.then(
      (loaded) => {
        other = loaded;
        onend(loaded.index.endMs);
      },
      (error: unknown) => (problem = failureMessage(error)),
    );
    return () => controller.abort();
  });
</script>

{#if problem}<p class="label" role="alert">{titles[1]} could not be {isReal ? 'read' : 'run'}: {problem}.</p>{/if}
{#if !isReal}
  <div class="parting row">
    {#if divergence}
      {@const { atMs, sentence } = divergence}
      <p><b>They diverge at {formatClock(atMs, atMs)}.</b> {sentence}</p>
      <button type="button" disabled={nowMs === atMs} onclick={() => onseek(atMs)}>Go there</button>
    {:else if other}
      <p>The two runs are identical.</p>
    {/if}
  </div>
{/if}
{#if other}
  {@const figures = [found.figure, other.figure] as const}
  {#each figures as figure, i (i)}
    <h2 class="capitalized">{titles[i]}</h2>
    <CursorFigure {figure} title={titles[i] ?? ''} beside={figures[1 - i]!} {nowMs} {onseek} />
  {/each}
{/if}

<style>
  .parting {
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
    padding-top: 8px;
    font: 600 15px/1.4 var(--sans);
  }
</style>
