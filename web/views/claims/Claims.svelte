<!-- The facts of this run, the lesson's claims about it, and how often each claim holds with fifty seeds. -->
<script lang="ts">
  import type { RunAddress } from '../../address/address.ts';
  import type { RunReplies, RunResult } from '../../run/job.ts';
  import { runTask } from '../../run/runner.ts';
  import { failureMessage } from '../../worker.ts';
  import { describeFinding } from './finding-text.ts';

  const { run, found }: { run: RunAddress; found: RunResult } = $props();
  const { findings, outcome } = $derived(found);

  const seeds = Array.from({ length: 50 }, (_, i) => i + 1);
  let results = $state.raw<RunReplies['check'][]>([]);
  const checked = $derived(results.length);
  let stop = $state.raw<AbortController | null>(null);
  let failure = $state('');

  async function check(): Promise<void> {
    [results, failure, stop] = [[], '', new AbortController()];
    try {
      for await (const result of runTask(run, { kind: 'check', seeds }, stop.signal)) results = [...results, result];
    } catch (error) {
      failure = failureMessage(error);
    }
    stop = null;
  }
  const resultsAgainst = (claim: string) =>
    results.filter(({ findings }) => findings.some(({ id, verdict }) => id === claim && verdict !== 'holds'));
  /** Cancel the check when the component is replaced for another run. */
  $effect(() => () => stop?.abort());
</script>

<ul class="facts" aria-label="In this run">
  {#each outcome.facts as { id, says, is } (id)}<li class:harm={is === 'harm'}>{says}</li>{/each}
</ul>
{#if findings.length > 0}
  <h2>What the lesson says</h2>
  <ul>
    {#each findings as finding (finding.id)}
      {@const against = resultsAgainst(finding.id)}
      {@const { statement, verdict, didNotOccur, why } = finding}
      <li>
        <p>{statement}</p>
        <p class="label">{describeFinding(finding)}</p>
        {#if verdict !== 'holds' && !didNotOccur && why !== undefined}<p class="label">{why}</p>{/if}
        {#if checked > 0}
          <p class="label many">
            True in {checked - against.length} of {checked} runs{#if against[0]}, but not with seed {against[0]
                .seed}{/if}.
          </p>
        {/if}
      </li>
    {/each}
  </ul>
  <div class="many-seeds no-print row">
    {#if stop}
      <button type="button" onclick={() => stop?.abort()}>Stop</button>
      <progress max={seeds.length} value={checked} aria-label="Seeds checked"></progress>
      <span class="label" aria-live="polite">{checked} of {seeds.length}</span>
    {:else}
      <button type="button" onclick={check}>Try {seeds.length} runs</button>
      <span class="label" aria-live="polite">{checked === seeds.length ? 'done' : ''}</span>
    {/if}
  </div>
  {#if failure}<p role="alert">The runs failed: {failure}.</p>{/if}
{/if}

<style>
  h2 {
    padding: 16px 0 4px;
    font-size: 17px;
  }
  ul {
    font: 16px/1.35 var(--sans);
  }
  li {
    padding: 6px 0;
  }
  .facts li {
    padding: 3px 0;
  }
  .many {
    color: var(--ink);
  }
  .many-seeds {
    gap: 12px;
    padding: 8px 0 14px;
  }
  progress {
    flex: 1;
  }
</style>
