<!-- The page of `zootrope watch`: the load and the debugger, on a recording that is still growing. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { Interval } from '../../../core/analysis/facts/steps.ts';
  import { formatTimeOfDay } from '../../../core/text/duration.ts';
  import { capitalize } from '../../../core/text/sentence.ts';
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
  import { localOffsetMs, withClockTimes, zoneName } from './clock-times.ts';
  import ExampleControls from './ExampleControls.svelte';
  import { FollowedRun, type Snapshot } from './followed-run.svelte.ts';
  import LiveState from './LiveState.svelte';
  import LoadView from './load/LoadView.svelte';
  import NothingRecorded from './NothingRecorded.svelte';
  import { liveWords } from './live-words.ts';

  interface Props {
    here: Location;
    /** The lock that the address names; null for the default. */
    lock: string | null;
    /** The view that the address names. */
    view: string | null;
  }
  const { here, lock, view: named }: Props = $props();

  const views = { load: 'Load', stage: 'Stage', timeline: 'Timeline', messages: 'Messages' };
  type View = keyof typeof views;
  const view = $derived(Object.hasOwn(views, named ?? '') ? (named as View) : 'load');
  /** A prop counts as changed whenever the address does, but a change of view must not end a pause. */
  const wantedLock = $derived(lock);

  const live = new FollowedRun(showPresent);
  const { shown, status, isGone, isPaused, hasMore } = $derived(live);
  let isUtc = $state(false);
  const ownOffsetMs = $derived(localOffsetMs(shown?.startedAtMs ?? 0));
  const offsetMs = $derived(isUtc ? 0 : ownOffsetMs);
  const zeroMs = $derived((shown?.startedAtMs ?? 0) + offsetMs);
  const run = $derived(shown?.run && withClockTimes(shown.run, zeroMs));
  const words = $derived(liveWords({ status, isGone, isPaused, hasMore, isLoaded: !!shown, hasRun: !!run }));
  const debugging = new Debugging(() => run);
  const { cursor } = debugging;
  const parts = { steps: 'Steps', results: 'Results', processes: 'Processes' };
  let part = $state<keyof typeof parts>('steps');
  let player = $state<ReturnType<typeof Debugger>>();
  let tabs = $state<HTMLElement>();
  /** Sorted, so that the list doesn't change under the pointer when another lock becomes the busiest. */
  const locks = $derived([...new Set([...(shown?.locks ?? []), ...(lock === null ? [] : [lock])])].sort());

  const gateName = $derived(capitalize(shown?.load?.gate?.gate.kind ?? 'lock'));

  onMount(() => {
    const leaving = new AbortController();
    live.choose(lock);
    void live.follow(leaving.signal);
    return () => leaving.abort();
  });

  $effect(() => {
    const wanted = wantedLock;
    untrack(() => choose(wanted));
  });

  $effect.pre(() => {
    if (view === 'load') untrack(() => cursor.isPlaying && cursor.pause());
    else debugging.view = view;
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
    const isFirst = !player;
    isTouched = false;
    cursor.go(Infinity);
    // The step or the card that has the focus may be gone from the new run.
    void tick().then(() => {
      if (document.activeElement === document.body && (isFirst || focused !== document.body)) player?.focus();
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

  function timesOf({ fromMs, toMs }: Interval): string {
    const clock = (atMs: number): string => formatTimeOfDay(zeroMs + atMs, 1);
    return toMs === Infinity ? `Since ${clock(fromMs)}.` : `From ${clock(fromMs)} to ${clock(toMs)}.`;
  }

  function navigate(to: { lock: string | null; view: View }): void {
    const query = new URLSearchParams({
      ...(to.lock && { lock: to.lock }),
      ...(to.view !== 'load' && { view: to.view }),
    });
    here.go(query.size > 0 ? `#/live?${query.toString()}` : '#/live');
  }

  /** The load and the debugger have different layouts, and so each has its own copy of the buttons. */
  async function show(chosen: View): Promise<void> {
    if (chosen !== view) navigate({ lock, view: chosen });
    await tick();
    tabs?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus({ preventScroll: true });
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

{#snippet choice()}
  <div bind:this={tabs}><Tabs label="Show the run as" titles={views} bind:chosen={() => view, show} /></div>
{/snippet}

{#snippet actions(shown: Snapshot)}
  <div class="actions row wrap no-print">
    {#if locks.length > 1}
      <label class="row">
        {gateName}
        <select
          disabled={isGone}
          value={lock ?? ''}
          onchange={({ currentTarget: { value } }) => navigate({ lock: value, view })}
        >
          <option value="">{shown.wanted === null ? `${shown.lock} (default)` : 'The default'}</option>
          {#each locks as path (path)}<option value={path}>{path}</option>{/each}
        </select>
      </label>
    {:else if shown.lock !== undefined}
      <p>{gateName} <b>{shown.lock}</b></p>
    {/if}
    {#if ownOffsetMs !== 0}
      <button type="button" class="quiet link" onclick={() => (isUtc = !isUtc)}>
        {isUtc ? 'Use local time' : 'Use UTC'}
      </button>
    {/if}
    <button
      type="button"
      class="quiet link"
      onclick={() => download('recording.ndjson', shown.file, 'application/x-ndjson')}
    >
      Save the recording
    </button>
  </div>
{/snippet}

<main class="explore" class:empty={!run} class:wide={run && view === 'load'} data-live={words.state}>
  <div class="heading">
    <div class="controls">
      <LiveState {words} onpause={() => live.pause()} onresume={resume} />
      {#if status?.isExample && status.exit === undefined && !isGone}
        {#key status.runId}<ExampleControls {status} onpress={resume} />{/key}
      {/if}
    </div>
    <div class="words">
      {#if run}
        <h1><Headline parts={run.headline} /></h1>
        {#if view === 'load' && shown?.load}
          {@const { text, period } = shown.load.story}
          <p class="story">
            {period ? timesOf(period) : ''}
            {text}
            {#if period}
              <button type="button" class="quiet link no-print" onclick={() => cursor.seek(period.fromMs)}>
                Show that moment
              </button>
            {/if}
          </p>
        {/if}
      {:else if words.state !== 'connecting'}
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
        {#if view !== 'load'}{@render actions(shown)}{/if}
      {/if}
    </div>
  </div>
  {#if shown?.load && view === 'load'}
    <div class="choice row wrap">{@render choice()}{@render actions(shown)}</div>
    <section aria-label="Load" data-now-ms={cursor.atMs}>
      <LoadView
        load={shown.load}
        {debugging}
        zone={zoneName(offsetMs)}
        isLive={words.state === 'live' || words.state === 'paused'}
        onend={resume}
      />
    </section>
  {:else if run}
    <section class="run" aria-label="Figure" data-now-ms={cursor.atMs}>
      <Debugger bind:this={player} {debugging} views={choice} onsteps={() => (part = 'steps')} />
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
  main.wide {
    display: block;
  }
  .heading,
  .controls,
  .words {
    align-content: start;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    overflow-wrap: anywhere;
  }
  .heading {
    padding: 4px 0 8px;
  }
  .choice {
    justify-content: space-between;
    gap: 0 24px;
    margin-bottom: 8px;
    border-bottom: 1px solid var(--hair);
  }
  .story {
    min-height: 2lh;
    font-variant-numeric: tabular-nums;
  }
  /* It is as easy to hit as any button, without spreading the lines. */
  .story button {
    margin-block: -10px;
    text-decoration-line: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
  /* The headline changes with the run, and what stands beneath it mustn't jump. */
  h1 {
    min-height: 2lh;
    font-size: clamp(18px, 1.5vw, 28px);
    font-weight: 620;
    line-height: 1.15;
    text-wrap: wrap;
  }
  @media (min-width: 901px) {
    .wide .heading {
      grid-template-columns: minmax(0, 1fr) 380px;
      column-gap: 40px;
    }
    .wide .words {
      order: -1;
    }
    .wide h1 {
      min-height: 0;
      font-size: clamp(20px, 1.85vw, 30px);
    }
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
