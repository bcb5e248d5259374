import { untrack } from 'svelte';
import { formatAddress, runKey, type RunAddress } from '../../address/address.ts';
import type { Location } from '../../address/location.svelte.ts';
import type { Cursor } from '../../debugger/cursor.svelte.ts';
import { Debugging } from '../../debugger/debugging.svelte.ts';
import type { RunResult } from '../../run/job.ts';
import { runOnce } from '../../run/runner.ts';
import { failureMessage } from '../../worker.ts';
import { createComparison } from './comparison.svelte.ts';

export type ExploreState = ReturnType<typeof createVisit>;

export type SidebarPart = 'steps' | 'change' | 'if' | 'claims';

/**
 * The state of the Explore page: the run that the address names, the cursor, and what is shown. It registers effects, so
 * it must be called while a component initializes.
 */
export function createVisit(runOf: () => RunAddress, here: Location) {
  const sidebar = $state<{ part: SidebarPart }>({ part: 'steps' });
  /** The run that this one is compared with, if the reader steps through that one. */
  let visited = $state.raw<RunResult | null>(null);

  const run = $derived(runOf());
  const loader = createLoader(() => run, show);
  const comparison = createComparison(
    () => run,
    () => loader.latest,
    seekPastEnd,
  );
  const shown = $derived(visited && visited === comparison.other ? visited : loader.latest);
  const debugging = new Debugging(() => shown);
  const { cursor } = debugging;
  syncCursorWithAddress(() => run, loader, { cursor, seek, isOwn: () => shown === loader.latest }, here);
  // Two runs are compared on their timelines.
  $effect(() => {
    if (comparison.key !== '') debugging.view = 'timeline';
  });

  function seek(atMs: number, seq?: number): void {
    const ends = [loader.latest, comparison.other].map((result) => result?.index.endMs ?? 0);
    cursor.seek(Math.min(atMs, Math.max(...ends)), seq);
  }

  /** A link may point to an instant that only the longer of two runs has. */
  function seekPastEnd(): void {
    if (run.atMs !== null && loader.latest && run.atMs > loader.latest.index.endMs) seek(run.atMs);
  }

  /** Replaces the run. The cursor keeps its time, or stays at the start or the end. */
  function show(replace: () => void): void {
    const { atMs, step, lastStep, isAtStart } = cursor;
    replace();
    if (run.atMs !== null) seek(run.atMs, run.seq);
    else if (isAtStart) cursor.go(0);
    else if (step === lastStep) cursor.go(Infinity);
    else seek(atMs);
  }

  return {
    cursor,
    debugging,
    sidebar,
    loader,
    comparison,
    drag: createDrag(loader, here),
    /** Keeps only the time of the link's instant, since another run has other records. */
    go: (next: RunAddress) => here.go(formatAddress({ ...next, seq: Infinity })),
    open: (link: string) => here.go(link),
    get run() {
      return run;
    },
    get found() {
      return loader.latest;
    },
    /** The run that the cursor steps through: `found`, or the one that it is compared with. */
    get shown() {
      return shown;
    },
    showOther(isOther: boolean): void {
      const before = shown;
      const { atMs } = cursor;
      visited = isOther ? comparison.other : null;
      if (shown !== before) seek(atMs);
    },
  };
}

type Loader = ReturnType<typeof createLoader>;

/**
 * Simulates the run in a worker whenever the address names another one.
 *
 * @param onLoad must call `replace`, and can read the state of the previous run before it does.
 */
function createLoader(runOf: () => RunAddress, onLoad: (replace: () => void) => void) {
  let loaded = $state.raw<{ result: RunResult; key: string }>();
  let problem = $state('');
  const key = $derived(runKey(runOf()));
  const current = $derived(loaded?.key === key ? loaded.result : null);

  $effect(() => {
    const requested = key;
    const controller = new AbortController();
    problem = '';
    untrack(() => runOnce(runOf(), controller.signal)).then(
      (result) => onLoad(() => (loaded = { result, key: requested })),
      (error: unknown) => (problem = failureMessage(error)),
    );
    return () => controller.abort();
  });

  return {
    /** The last run that finished. It stays on the page until the next one is ready. */
    get latest() {
      return loaded?.result ?? null;
    },
    /** The run that the address names; null while it is being simulated. */
    get current() {
      return current;
    },
    get problem() {
      return problem;
    },
  };
}

function syncCursorWithAddress(
  runOf: () => RunAddress,
  loader: Loader,
  { cursor, seek, isOwn }: { cursor: Cursor; seek: Cursor['seek']; isOwn: () => boolean },
  here: Location,
): void {
  // The Back button, or a link, to another instant of the same run.
  $effect(() => {
    const { atMs, seq } = runOf();
    if (atMs !== null) untrack(() => loader.current && (atMs !== cursor.atMs || seq !== undefined) && seek(atMs, seq));
  });
  // The address bar gets the cursor's position once it has stopped.
  $effect(() => {
    if (cursor.isPlaying || !loader.current) return;
    const { atMs, seq } = cursor.now;
    const isAmbiguous = isOwn() && loader.current.stage.steps[cursor.step + 1]?.atMs === atMs;
    const link = formatAddress({ ...runOf(), atMs, seq: isAmbiguous ? seq : Infinity });
    const timer = setTimeout(() => here.note(link), 200);
    return () => clearTimeout(timer);
  });
}

/** Navigates from run to run during a drag, which makes a single history entry. */
function createDrag(loader: Loader, here: Location) {
  /** Null between drags. `next` is the run that the drag has reached while another one is being simulated. */
  let drag = $state.raw<{ next: RunAddress | null } | null>(null);

  function catchUp(then: typeof drag): void {
    if (drag?.next) here.replace(formatAddress(drag.next));
    drag = then;
  }

  // A run in progress is finished first, or a steady drag would never show one.
  $effect(() => {
    if (loader.current && drag?.next) untrack(() => catchUp({ next: null }));
  });

  return {
    move(next: RunAddress): void {
      if (!drag) here.go(formatAddress(next));
      drag = { next: drag && next };
    },
    end: () => catchUp(null),
    get isActive() {
      return drag !== null;
    },
  };
}
