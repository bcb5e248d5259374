<!-- A run that takes minutes. The reader starts it, watches it progress, and can stop it. -->
<script lang="ts">
  import type { RunAddress } from '../../address/address.ts';
  import Figure from '../../figure/Figure.svelte';
  import type { RunReplies } from '../../run/job.ts';
  import { runTask } from '../../run/runner.ts';
  import { failureMessage } from '../../worker.ts';
  import { describeFinding } from './finding-text.ts';

  const { run }: { run: RunAddress } = $props();
  let part = $state.raw<RunReplies['full-size']>();
  let running = $state.raw<AbortController>();
  let failure = $state('');

  async function start(): Promise<void> {
    [running, failure] = [new AbortController(), ''];
    try {
      for await (const next of runTask(run, { kind: 'full-size' }, running.signal)) part = next;
    } catch (error) {
      failure = failureMessage(error);
    }
    running = undefined;
  }

  const stop = () => running?.abort();
  $effect(() => stop);
</script>

<p>{run.lesson.fullSize}</p>
<div class="row">
  <button type="button" onclick={running ? stop : start}>{running ? 'Stop' : part ? 'Run it again' : 'Run it'}</button>
  {#if running}<progress aria-label="Running"></progress>{/if}
</div>
{#if failure}<p role="alert">The run failed: {failure}.</p>{/if}
{#if part}
  <div class="figure"><Figure figure={part.figure} title="The run at full size, so far" /></div>
  {#each part.findings as finding (finding.id)}
    <p>{finding.statement} <span class="label">{describeFinding(finding)}</span></p>
  {/each}
{/if}

<style>
  p {
    padding: 6px 0;
    font: 16px/1.35 var(--sans);
  }
  .row {
    gap: 12px;
    margin-bottom: 12px;
  }
  .figure {
    height: 340px;
  }
</style>
