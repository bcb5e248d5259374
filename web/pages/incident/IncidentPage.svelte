<!-- Analyses the reader's own incident: they drop files, and the result replaces the form. -->
<script lang="ts">
  import { type ComponentProps, onMount, tick } from 'svelte';
  import type { Card } from '../../../lessons/kit/lesson-data.ts';
  import { handOver } from '../trace/hand-over.ts';
  import { runTraceIn } from '../trace/run-trace-in.ts';
  import { pasted } from './answer.ts';
  import { type FileSelection, droppedIn, type ExampleIncident, exampleFiles } from './file-selection.ts';
  import ClientDiagnosis from './ClientDiagnosis.svelte';
  import DropForm from './DropForm.svelte';
  import Report from './Report.svelte';
  import { type IncidentResult, createReading } from './reading.svelte.ts';

  interface Props {
    example?: ExampleIncident | undefined;
    /** The lessons that a report can link to. */
    lessons?: readonly Card[];
    /** The example's figure as SVG, shown until the scripts have loaded. */
    still?: string;
    /** Files that were dropped on the home page. */
    dropped?: FileSelection;
    findLessons?: ComponentProps<typeof ClientDiagnosis>['findLessons'];
  }
  const { example, lessons = [], still = '', dropped, findLessons }: Props = $props();
  const reading = createReading(show);
  /** The result in the current history entry. */
  let result = $state.raw<IncidentResult>();
  let isOver = $state(false);
  let page = $state<HTMLElement>();
  const { part, why } = $derived(reading);
  /** The history stores results, but not files. */
  const isOpen = $derived(result?.openedAtMs === reading.openedAtMs);

  onMount(() => {
    result = (history.state as IncidentResult | null) ?? undefined;
    if (dropped) open(dropped);
    else if (!result && location.hash === '#example') openExample();
    return reading.close;
  });

  /** The first result adds a history entry, so that Back leads to the form. Later ones replace it. */
  function show(next: IncidentResult): void {
    const write = result ? 'replaceState' : 'pushState';
    result = next;
    try {
      history[write](next, '');
    } catch {
      // It is too large for this browser, and a reload will lose it.
      history[write](null, '');
    }
  }

  function goTo({ state }: PopStateEvent): void {
    reading.stop();
    result = (state as IncidentResult | null) ?? undefined;
  }

  /** Further files are added to the open ones, unless those are the example. */
  function open(chosen: FileSelection): void {
    reading.open(chosen, isOpen && !result?.isExample);
    void forwardTrace(chosen);
  }

  /** The trace of a run is no incident, and opens in the debugger. */
  async function forwardTrace(chosen: FileSelection): Promise<void> {
    const trace = await runTraceIn(chosen);
    if (!trace) return;
    reading.stop();
    await handOver(trace);
  }

  function openExample(): void {
    if (example) reading.open(exampleFiles(example), false);
  }

  function paste(text: string): void {
    open({ files: [{ name: pasted, blob: new Blob([text]) }], names: [pasted] });
  }

  async function drop(event: DragEvent): Promise<void> {
    isOver = false;
    if (!event.dataTransfer) return;
    event.preventDefault();
    const text = event.dataTransfer.getData('text/plain');
    const chosen = await droppedIn(event.dataTransfer);
    if (chosen.names.length > 0) open(chosen);
    else if (text.trim() !== '') paste(text);
  }

  function drag(event: DragEvent): void {
    event.preventDefault();
    isOver = true;
  }

  function again(): void {
    reading.stop();
    result = undefined;
    history.pushState(null, '', location.pathname);
  }

  // Keyboard and screen reader users continue at the answer.
  let wasThere = false;
  $effect(() => {
    const isThere = result !== undefined;
    if (isThere === wasThere) return;
    wasThere = isThere;
    void tick().then(() => {
      page?.querySelector('h1')?.focus({ preventScroll: true });
      scrollTo(0, 0);
    });
  });
</script>

<svelte:window
  ondragover={drag}
  ondragleave={({ relatedTarget }: DragEvent) => relatedTarget === null && (isOver = false)}
  ondrop={(event: DragEvent) => void drop(event)}
  onpopstate={goTo}
/>

<div class="incident" bind:this={page} aria-busy={part !== undefined}>
  <div class="state" role="status">
    {#if part !== undefined}
      <p class="row wrap">
        <progress value={part} aria-label="Progress"></progress>
        Reading …
        <button type="button" class="quiet" onclick={reading.stop}>Stop</button>
      </p>
    {:else if why !== ''}
      <p class="wrong"><span>Nothing to show:</span> {why}.</p>
    {/if}
  </div>
  {#if result?.found.is === 'told'}
    <Report
      {...result.found}
      names={result.names}
      isExample={result.isExample}
      {isOpen}
      {lessons}
      onopen={open}
      onpick={reading.show}
      onmatch={reading.match}
      onclose={again}
    />
  {:else if result?.found.is === 'judged'}
    <ClientDiagnosis {...result.found} {findLessons} names={result.names} {isOpen} onopen={open} onclose={again} />
  {:else}
    <DropForm {example} {still} {isOver} onopen={open} onpaste={paste} onexample={openExample} />
  {/if}
</div>

<style>
  .incident :global(code) {
    font: 0.86em var(--mono);
  }
  .state p {
    gap: 4px 14px;
    min-height: 44px;
    font: 16px/1.4 var(--sans);
  }
  .state .wrong {
    margin: 4px 0 12px;
    padding: 10px 14px;
    border-left: 3px solid var(--ink);
    background: var(--wash);
    overflow-wrap: anywhere;
  }
  .wrong span {
    font-weight: 600;
  }
  progress {
    width: 180px;
    height: 8px;
    accent-color: var(--calls);
  }
</style>
