<!-- A run that takes minutes: the reader starts it, sees it grow, and may stop it. -->
<script lang="ts">
  import type { RunAddress } from '../../address/address.ts';
  import Figure from '../../figure/Figure.svelte';
  import { type RunPart, runAtFullSize } from '../../run/runner.ts';
  import { inThisRun } from './in-this-run.ts';

  const { run }: { run: RunAddress } = $props();
  let part = $state.raw<RunPart>();
  let running = $state.raw<AbortController>();

  function start(): void {
    running = new AbortController();
    runAtFullSize(run, running.signal, (next) => {
      part = next;
      if (next.last) running = undefined;
    });
  }

  function stop(): void {
    running?.abort();
    running = undefined;
  }
  $effect(() => stop);
</script>

<p>{run.lesson.fullSize}</p>
<div class="row">
  <button type="button" onclick={running ? stop : start}>{running ? 'Stop' : part ? 'Run it again' : 'Run it'}</button>
  {#if running}<progress aria-label="Running"></progress>{/if}
</div>
{#if part}
  <div class="figure"><Figure figure={part.figure} title="The run at full size, so far" /></div>
  {#each part.findings as finding (finding.id)}
    <p>{finding.statement} <span class="label">{inThisRun(finding)}</span></p>
  {/each}
{/if}

<style>
  p {
    padding: 6px 0;
    font: 16px/1.35 var(--sans);
  }
  .row {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-bottom: 12px;
  }
  progress {
    accent-color: var(--ink);
  }
  .figure {
    display: flex;
    flex-direction: column;
    height: 340px;
  }
</style>
