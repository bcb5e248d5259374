<!-- The page of `zootrope watch`: the debugger, on a recording that is still growing. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { Location } from '../../address/location.svelte.ts';
  import Debugger from '../../debugger/Debugger.svelte';
  import { Debugging } from '../../debugger/debugging.svelte.ts';
  import Steps from '../../debugger/Steps.svelte';
  import { isTaken } from '../../player/keys.ts';
  import { download } from '../../views/share/download.ts';
  import Tabs from '../../views/Tabs.svelte';
  import '../explore/layout.css';
  import Headline from '../trace/Headline.svelte';
  import Results from '../trace/Results.svelte';
  import ExampleControls from './ExampleControls.svelte';
  import { FollowedRun } from './followed-run.svelte.ts';
  import LiveState from './LiveState.svelte';
  import NothingRecorded from './NothingRecorded.svelte';
  import { liveWords } from './live-words.ts';

  /** `lock`: the lock that the address names; null for the busiest. */
  const { here, lock }: { here: Location; lock: string | null } = $props();

  const live = new FollowedRun(showPresent);
  const { shown, status, isGone, isPaused, hasMore } = $derived(live);
  const run = $derived(shown?.run);
  const words = $derived(liveWords({ status, isGone, isPaused, hasMore, hasRun: run !== undefined }));
  const debugging = new Debugging(() => run);
  const { cursor } = debugging;
  const parts = { steps: 'Steps', results: 'Results', processes: 'Processes' };
  let part = $state<keyof typeof parts>('steps');
  let view = $state<ReturnType<typeof Debugger>>();
  /** Sorted, so that the list doesn't change under the pointer when another lock becomes the busiest. */
  const locks = $derived([...new Set([...(shown?.locks ?? []), ...(lock === null ? [] : [lock])])].sort());

  onMount(() => {
    const leaving = new AbortController();
    live.choose(lock);
    void live.follow(leaving.signal);
    return () => leaving.abort();
  });

  $effect(() => {
    const wanted = lock;
    untrack(() => choose(wanted));
  });

  // Whatever takes the reader away from the present holds the run still.
  $effect(() => {
    if (cursor.step < cursor.lastStep || cursor.isPlaying || debugging.chain) live.pause();
  });

  // A new sentence twice a second would drown a screen reader.
  $effect(() => {
    cursor.isAnnounced = words.state !== 'live';
  });

  function showPresent(): void {
    const focused = document.activeElement;
    const isFirst = !view;
    isTouched = false;
    cursor.go(Infinity);
    // The step or the card that has the focus may be gone from the new run.
    void tick().then(() => {
      if (document.activeElement === document.body && (isFirst || focused !== document.body)) view?.focus();
    });
  }

  function resume(): void {
    debugging.showCauses(null);
    cursor.go(Infinity);
    live.resume();
  }

  function choose(wanted: string | null): void {
    live.choose(wanted);
    resume();
  }

  function onkeydowncapture(event: KeyboardEvent): void {
    if (event.key === 'End' && !isTaken(event)) resume();
  }

  let listTop = 0;
  /** Whether the reader has touched the details since the last redraw. A redraw scrolls the list too, and must not pause the page. */
  let isTouched = false;
  const touch = (): void => void (isTouched = true);

  /** Scrolling back through the steps pauses too. The next redraw would otherwise pull the list away from the reader. */
  function onscrollcapture({ target }: Event): void {
    if (!(target instanceof HTMLOListElement)) return;
    const { scrollTop, scrollHeight, clientHeight } = target;
    if (isTouched && scrollTop < listTop && scrollHeight - scrollTop - clientHeight > 8) live.pause();
    listTop = scrollTop;
  }
</script>

<svelte:document {onkeydowncapture} />

<main class="explore" class:empty={!run} data-live={words.state}>
  <div class="heading">
    <LiveState {words} onpause={() => live.pause()} onresume={resume} />
    {#if status?.isExample && status.exit === undefined && !isGone}
      {#key status.runId}<ExampleControls onpress={resume} />{/key}
    {/if}
    {#if run}
      <h1><Headline parts={run.headline} /></h1>
    {:else if status || isGone}
      <NothingRecorded state={words.state} />
    {/if}
    {#if live.problem}<p class="harm" role="alert">The picture can’t be brought up to date: {live.problem}.</p>{/if}
    {#if status?.server === 'lost' && words.state !== 'ended' && !isGone}
      <p role="alert">ZooKeeper can’t be reached, so who holds the lock is unknown for now.</p>
    {/if}
    {#if shown && run}
      {#if shown.wanted !== null && !shown.locks.includes(shown.wanted)}
        <p role="note">No recorded process has asked for the lock {shown.wanted}.</p>
      {:else if shown.lock !== undefined && status?.server === undefined}
        <p role="note">This is what the processes believe. Add <code>--on HOST</code> to see what ZooKeeper says.</p>
      {/if}
      <div class="actions row wrap no-print">
        {#if locks.length > 1}
          <label class="row">
            Lock
            <select
              disabled={isGone}
              value={lock ?? ''}
              onchange={({ currentTarget: { value } }) =>
                here.go(value === '' ? '#/live' : `#/live?${new URLSearchParams({ lock: value }).toString()}`)}
            >
              <option value="">{shown.wanted === null ? `${shown.lock} (default)` : 'The default'}</option>
              {#each locks as path (path)}<option value={path}>{path}</option>{/each}
            </select>
          </label>
        {:else if shown.lock !== undefined}
          <p>Lock <b>{shown.lock}</b></p>
        {/if}
        <button
          type="button"
          class="quiet link"
          onclick={() => download('recording.ndjson', shown.file, 'application/x-ndjson')}
        >
          Save the recording
        </button>
      </div>
    {/if}
  </div>
  {#if run}
    <section class="run" aria-label="Figure" data-now-ms={cursor.atMs}>
      <Debugger bind:this={view} {debugging} onsteps={() => (part = 'steps')} />
    </section>
    <div class="side stack">
      <Tabs label="Details" titles={parts} bind:chosen={part} />
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <section
        class="part"
        aria-label={parts[part]}
        tabindex={part === 'steps' ? undefined : 0}
        {onscrollcapture}
        onwheelcapture={touch}
        ontouchmovecapture={touch}
        onpointerdowncapture={touch}
      >
        {#if part === 'steps'}<Steps {debugging} />
        {:else if part === 'results'}
          <Results recorded={run} simulated={undefined} />
        {:else}
          <ul>
            {#each shown?.processes ?? [] as { name, pid } (name)}<li><b>{name}</b> is process {pid}</li>{/each}
          </ul>
        {/if}
      </section>
    </div>
  {/if}
</main>

<style>
  main.empty {
    display: block;
    max-width: 720px;
    padding-top: 10vh;
  }
  .heading {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 4px 0 8px;
    overflow-wrap: anywhere;
  }
  /* The headline changes with the run, and what stands beneath it mustn't jump. */
  h1 {
    min-height: 2lh;
    font-size: clamp(18px, 1.5vw, 28px);
    font-weight: 620;
    line-height: 1.15;
    text-wrap: wrap;
  }
  /* A sentence that grew and shrank would resize the stage at every redraw. The list of steps has all of it. */
  [data-live='live'] :global(.sentence p) {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  @container player (max-width: 520px) {
    [data-live='live'] :global(.sentence p) {
      -webkit-line-clamp: 3;
      line-clamp: 3;
    }
  }
  p,
  label {
    font: 15px/1.35 var(--sans);
  }
  p:not(.harm),
  label {
    color: var(--soft);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  li {
    padding: 6px 0;
    overflow-wrap: anywhere;
  }
  .actions {
    justify-content: space-between;
    gap: 0 16px;
  }
  label {
    gap: 8px;
    min-width: 0;
    white-space: nowrap;
  }
  select {
    min-width: 0;
    text-overflow: ellipsis;
  }
</style>
