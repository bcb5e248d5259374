import { untrack } from 'svelte';
import { chainOf } from '../../../core/frame/narration/why.ts';
import { formatAddress, runKey, type RunAddress } from '../../address/address.ts';
import type { Location } from '../../address/location.svelte.ts';
import { createPlayer, type Player } from '../../play/player.svelte.ts';
import type { RunResult } from '../../run/job.ts';
import { runOnce } from '../../run/runner.ts';
import { failureMessage } from '../../worker.ts';
import type { Lane } from '../../../core/frame/figure/figure.ts';

/** Which of the three columns a phone shows. */
export type PhoneColumn = 'change' | 'events' | 'if';

export type ExploreState = ReturnType<typeof createVisit>;

/**
 * The state of the Explore page: the run that the address names, the cursor, and the selection. It registers effects, so
 * it must be called while a component initializes.
 */
export function createVisit(runOf: () => RunAddress, here: Location) {
  const player = createPlayer();
  let selected = $state<string | null>(null);
  /** The record whose causes are shown. */
  let whySeq = $state<number | null>(null);
  /** Where the page put the cursor. It isn't drawn until the reader or a link moves it. */
  let restMs = $state<number | null>(null);
  /** The figure is drawn only up to the cursor. */
  let isCut = $state(false);

  const run = $derived(runOf());
  const loader = createLoader(() => run, show);
  const chain = $derived(loader.current && whySeq !== null ? chainOf(loader.current.index.why, whySeq) : null);
  const moments = $derived(loader.latest?.index.moments ?? []);
  syncCursorWithAddress(() => run, loader, player, here);

  function show({ index }: RunResult, isFirst: boolean): void {
    const { playing, atMs, endMs } = player;
    // A cursor at the end of the previous run goes to the end of this one.
    const sameMs = atMs >= endMs ? Infinity : atMs;
    whySeq = null;
    player.load(index, run.atMs ?? (isFirst ? (index.momentsMs[0] ?? 0) : sameMs));
    restMs = run.atMs === null ? player.atMs : null;
    isCut &&= playing;
    if (playing) player.play();
  }

  /** Goes to a moment, and selects the participant that it is about. */
  function follow(atMs: number): void {
    player.halt(atMs);
    restMs = null;
    selected = moments.find((moment) => moment.atMs === atMs)?.who ?? selected;
  }

  function showAll(): void {
    player.pause();
    [isCut, restMs] = [false, player.atMs];
  }

  return {
    player,
    loader,
    drag: createDrag(loader, here),
    follow,
    showAll,
    go: (next: RunAddress) => here.go(formatAddress(next)),
    open: (link: string) => here.go(link),
    select: (name: string | null) => (selected = name),
    /** Shows the causes of a record, or hides them for null. */
    showCauses: (seq: number | null) => (whySeq = seq),
    get run() {
      return run;
    },
    get found() {
      return loader.latest;
    },
    get isMoved() {
      return player.atMs !== restMs;
    },
    get isCut() {
      return isCut && !run.beside && player.atMs < player.endMs;
    },
    get chain() {
      return chain;
    },
    get moments() {
      return moments;
    },
    get selected() {
      return selected;
    },
    /** Shows the run up to a moment, or all of it again if that is already shown. */
    showUntil(atMs: number): void {
      if (isCut && atMs === player.atMs) return showAll();
      follow(atMs);
      isCut = true;
    },
    play(): void {
      isCut = true;
      player.play();
    },
  };
}

type Loader = ReturnType<typeof createLoader>;

/** Simulates the run in a worker whenever the address names another one. */
function createLoader(runOf: () => RunAddress, onLoad: (result: RunResult, isFirst: boolean) => void) {
  let loaded = $state.raw<{ result: RunResult; key: string }>();
  let problem = $state('');
  const key = $derived(runKey(runOf()));
  const current = $derived(loaded?.key === key ? loaded.result : null);

  $effect(() => {
    const requested = key;
    const controller = new AbortController();
    problem = '';
    untrack(() => runOnce(runOf(), controller.signal)).then(
      (result) => {
        const isFirst = !loaded;
        loaded = { result, key: requested };
        onLoad(result, isFirst);
      },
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

function syncCursorWithAddress(runOf: () => RunAddress, loader: Loader, player: Player, here: Location): void {
  // The Back button, or a link, to another instant of the same run.
  $effect(() => {
    const { atMs } = runOf();
    if (atMs !== null) untrack(() => loader.current && player.halt(atMs));
  });
  $effect(() => {
    if (!runOf().beside) player.extend(0);
  });
  // The address bar gets the cursor's position once it has stopped.
  $effect(() => {
    if (player.playing || !loader.current) return;
    const link = formatAddress({ ...runOf(), atMs: player.atMs });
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

/** @returns the lanes that show what a single participant does, as opposed to what it stores. */
export function pressable({ figure, index: { cast } }: Pick<RunResult, 'figure' | 'index'>): Lane[] {
  const isStore = ({ spans }: Lane) => spans.every(({ look }) => ['ground', 'ghost', 'gap', 'none'].includes(look));
  return figure.lanes.filter(
    (lane) => cast.callers.includes(lane.id) || (cast.others.includes(lane.id) && !isStore(lane)),
  );
}

/** @returns an instant at which a fault is worth trying, for a reader who hasn't picked one. */
export function busyMs({ spans }: Lane, endMs: number): number {
  const span = spans.find(({ look }) => look === 'bar') ?? spans.find(({ look }) => look === 'thin');
  return span ? span.fromMs + (Math.min(span.toMs, endMs) - span.fromMs) / 4 : endMs / 4;
}
