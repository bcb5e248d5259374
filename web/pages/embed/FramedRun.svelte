<!-- Shows what the custom element can't: a playground run, or the stage, the messages or a statechart of any run. -->
<script lang="ts">
  import { formatAddress, type RunAddress } from '../../address/address.ts';
  import Debugger from '../../debugger/Debugger.svelte';
  import { Debugging, type ViewName } from '../../debugger/debugging.svelte.ts';
  import Figure from '../../figure/Figure.svelte';
  import type { RunResult } from '../../run/job.ts';
  import { variantTitle } from '../../../lessons/kit/run-title.ts';

  interface Props {
    run: RunAddress;
    found: RunResult;
    /** The one that it opens with. */
    view: ViewName;
    /** Opens the stage with the statechart of the run's main machine. */
    showsChart: boolean;
  }
  const { run, found, view, showsChart }: Props = $props();
  const { stage, figure } = $derived(found);
  const debugging = new Debugging(() => found);
  const { cursor } = debugging;
  // svelte-ignore state_referenced_locally
  [debugging.view, debugging.flipped] = [view, showsChart ? stage.machines?.[0]?.actors[0]?.box : undefined];
  // By default a timeline is shown in full, and the others start at the beginning.
  // svelte-ignore state_referenced_locally
  cursor.seek(Math.min(run.atMs ?? (view === 'timeline' ? Infinity : 0), figure.endMs), run.seq);
</script>

{#if showsChart && !stage.machines?.length}
  <p role="status">This run has no statechart, so this is its stage.</p>
{/if}
<figure aria-label={run.lesson.title}>
  <Debugger {debugging}>
    {#snippet timeline()}<Figure {figure} nowMs={cursor.movingMs} title={variantTitle(run.lesson, run)} />{/snippet}
    <a href="./explore.html{formatAddress({ ...run, ...cursor.now })}" target="_blank">Explore this run</a>
  </Debugger>
</figure>

<style>
  /* As high as the frame that Share gives. */
  figure {
    height: 520px;
    padding: 8px 12px;
    font-family: var(--sans);
  }
  a {
    color: var(--soft);
    font-size: 15px;
    line-height: 40px;
  }
</style>
