<!--
  Shows what the custom element can't: a playground run, or the messages of any run. It steps from event to event.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { frontAt } from '../../../core/frame/views/cast.ts';
  import { formatAddress, type RunAddress } from '../../address/address.ts';
  import Figure from '../../figure/Figure.svelte';
  import type { RunResult } from '../../run/job.ts';

  interface Props {
    run: RunAddress;
    found: RunResult;
    view: 'figure' | 'messages';
  }
  const { run, found, view }: Props = $props();
  const { index, figure } = $derived(found);

  /** By default a figure is shown in full, and messages start at the first moment. */
  const firstMs = () => run.atMs ?? (view === 'messages' ? (index.momentsMs[0] ?? 0) : Infinity);
  let nowMs = $state(untrack(() => Math.min(firstMs(), figure.endMs)));
  let selected = $state<string | null>(null);
  const events = $derived(
    view === 'messages' ? index.moments.map(({ atMs, caption }) => ({ atMs, text: caption })) : figure.told,
  );
  const stopsMs = $derived([...events.map(({ atMs }) => atMs), figure.endMs]);
  const backMs = $derived(stopsMs.findLast((atMs) => atMs < nowMs));
  const nextMs = $derived(stopsMs.find((atMs) => atMs > nowMs));
  const go = (atMs: number | undefined) => (nowMs = atMs ?? nowMs);
</script>

<figure aria-label={run.lesson.title}>
  <p aria-live="polite">{events.findLast(({ atMs }) => atMs <= nowMs)?.text ?? run.variant.title}</p>
  {#if view === 'messages'}
    <div class="messages">
      {#await import('../../views/messages/MessagesView.svelte') then { default: MessagesView }}
        <MessagesView
          {index}
          {nowMs}
          {selected}
          names={frontAt(index.line, nowMs, 5, selected)}
          endMs={figure.endMs}
          lit={new Set()}
          onselect={(name: string | null) => (selected = name)}
          onseek={go}
        />
      {/await}
    </div>
  {:else}
    <div class="picture"><Figure {figure} {nowMs} title={run.variant.title} /></div>
  {/if}
  <div class="ways no-print row">
    <button type="button" aria-disabled={backMs === undefined} onclick={() => go(backMs)}>Back</button>
    <button type="button" aria-disabled={nextMs === undefined} onclick={() => go(nextMs)}>Next</button>
    <a href="./explore.html{formatAddress({ ...run, atMs: nowMs })}" target="_blank">Explore this run</a>
  </div>
</figure>

<style>
  figure {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 12px;
    font-family: var(--sans);
  }
  p {
    min-height: 2.6em;
    line-height: 1.3;
  }
  .picture {
    height: 380px;
  }
  .messages {
    min-height: 380px;
  }
  .ways {
    gap: 8px;
  }
  [aria-disabled='true'] {
    color: var(--soft);
    cursor: default;
  }
  a {
    margin-left: auto;
    color: var(--soft);
    font-size: 15px;
    line-height: 40px;
  }
</style>
