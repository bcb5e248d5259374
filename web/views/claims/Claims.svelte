<!-- The facts of this run, the lesson's claims about it, and how often each claim holds with fifty seeds. -->
<script lang="ts">
  import type { RunAddress } from '../../address/address.ts';
  import type { RunResult } from '../../run/job.ts';
  import { runTask } from '../../run/runner.ts';
  import { failureMessage } from '../../worker.ts';
  import { describeFinding } from './finding-text.ts';

  const { run, found }: { run: RunAddress; found: RunResult } = $props();
  const { findings, outcome } = $derived(found);

  const seeds = Array.from({ length: 50 }, (_, i) => i + 1);
  let checked = $state(0);
  let held = $state.raw<Record<string, { held: number; firstBroken: number | null }>>({});
  let stop = $state.raw<AbortController | null>(null);
  let failure = $state('');

  async function check(): Promise<void> {
    [checked, held, failure] = [0, {}, ''];
    const controller = new AbortController();
    stop = controller;
    try {
      for await (const { findings, seed } of runTask(run, { kind: 'check', seeds }, controller.signal)) {
        checked += 1;
        const before = held;
        held = Object.fromEntries(
          findings.map(({ id, verdict }) => {
            const { held, firstBroken } = before[id] ?? { held: 0, firstBroken: null };
            return [
              id,
              verdict === 'holds' ? { held: held + 1, firstBroken } : { held, firstBroken: firstBroken ?? seed },
            ];
          }),
        );
      }
    } catch (error) {
      failure = failureMessage(error);
    }
    stop = null;
  }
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
      {@const tally = held[finding.id]}
      {@const { statement, verdict, didNotOccur, why } = finding}
      <li>
        <p>{statement}</p>
        <p class="label">{describeFinding(finding)}</p>
        {#if verdict !== 'holds' && !didNotOccur && why !== undefined}<p class="label">{why}</p>{/if}
        {#if tally}
          <p class="label many">
            True in {tally.held} of {checked} runs{#if tally.firstBroken !== null}, but not with seed {tally.firstBroken}{/if}.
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
  li {
    padding: 6px 0;
    font: 16px/1.35 var(--sans);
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
