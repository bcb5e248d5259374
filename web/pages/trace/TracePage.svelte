<!-- Reads the trace that the address names, or asks for one. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { ask, createWorker, failureMessage } from '../../worker.ts';
  import type { OpenedDesign } from '../design/open-design-trace.ts';
  import ChooseTrace from './ChooseTrace.svelte';
  import { handedOver } from './hand-over.ts';
  import type { TraceReply } from './opened-trace.ts';
  import TraceDebugger from './TraceDebugger.svelte';

  const { fileKey }: { fileKey: number | null } = $props();
  const worker = createWorker<Blob, TraceReply>(
    () => new Worker(new URL('./trace.worker.ts', import.meta.url), { type: 'module' }),
  );
  let file = $state.raw<File>();
  let found = $state.raw<TraceReply>({});
  let design = $state.raw<OpenedDesign>();
  let problem = $state('');

  onMount(() => {
    const leaving = new AbortController();
    if (fileKey !== null) void read(fileKey, leaving.signal);
    return () => leaving.abort();
  });

  async function read(key: number, signal: AbortSignal): Promise<void> {
    file = await handedOver(key);
    if (!file) {
      problem = 'This browser doesn’t have that trace, and a link can’t carry one. Choose the file here.';
      return;
    }
    try {
      for await (const reply of ask(worker, file, signal)) found = { ...found, ...reply };
      if (found.designTrace)
        design = await (await import('../design/open-design-trace.ts')).openDesignTrace(found.designTrace, signal);
    } catch (error) {
      problem = `${found.opened ? 'The simulation failed' : `${file.name} can’t be opened`}: ${failureMessage(error)}.`;
    } finally {
      worker.stop();
    }
  }
</script>

{#if file && design}
  <design.View name={file.name} code={design.code} runs={design.runs} />
{:else if file && found.opened}
  <TraceDebugger name={file.name} opened={found.opened} simulated={found.simulated} {problem} />
{:else if fileKey !== null && !problem}
  <main><p role="status">Reading {file?.name ?? 'the trace'} …</p></main>
{:else}
  <main>
    <h1>Step through a trace</h1>
    {#if problem}<p class="harm" role="alert">{problem}</p>{/if}
    <p>A trace is the record of a run. A run on a real ZooKeeper opens beside its simulation. To record one:</p>
    <pre>npx --offline zootrope run two-holders --on localhost:2181 --out run.ndjson</pre>
    <p class="row wrap">
      <ChooseTrace>
        {#snippet button(choose)}
          <button type="button" class="strong" onclick={choose} {@attach (node) => node.focus()}>Open a trace …</button>
        {/snippet}
      </ChooseTrace>
      or drop it here. It stays in your browser.
    </p>
    <p>For a server’s files or a client’s log, see <a href="./incident.html">What happened to our lock?</a></p>
  </main>
{/if}

<style>
  main {
    display: grid;
    gap: 16px;
    max-width: 720px;
    margin: 0 auto;
    padding: 10vh var(--edge);
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: 28px;
  }
  pre {
    margin: 0;
    font: 14px/1.5 var(--mono);
    white-space: pre-wrap;
  }
  .row {
    gap: 8px 12px;
  }
</style>
