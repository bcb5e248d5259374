import { untrack } from 'svelte';
import { chainOf } from '../../../core/frame/narration/why.ts';
import { formatAddress, runKey, type RunAddress } from '../../address/address.ts';
import type { Location } from '../../address/location.svelte.ts';
import { createPlayer } from '../../play/player.svelte.ts';
import type { RunResult } from '../../run/job.ts';
import { runOnce } from '../../run/runner.ts';
import { failureMessage } from '../../worker.ts';

/** Which of the three columns a phone shows. */
export type PhoneColumn = 'change' | 'events' | 'if';

export type ExploreState = ReturnType<typeof createVisit>;

/**
 * A reader's visit to a run: the run that the address asks for, where in it the reader is, and what is selected. Made where
 * a component begins, since it follows the address.
 */
export function createVisit(runOf: () => RunAddress, here: Location) {
  const player = createPlayer();
  let found = $state.raw<RunResult | null>(null);
  let foundKey = $state('');
  let problem = $state('');
  let selected = $state<string | null>(null);
  /** The record whose causes the reader wants to see. */
  let asked = $state<number | null>(null);
  /** Where the page put the cursor; it is not drawn until the reader or a link moves it. */
  let restMs = $state<number | null>(null);
  /** The figure is drawn only up to the cursor. */
  let isCut = $state(false);
  /** During a drag: the run that it has come to, until the one before is there. */
  let drag = $state.raw<{ next: RunAddress | null } | null>(null);

  const run = $derived(runOf());
  const key = $derived(runKey(run));
  /** The run that the address asks for; null while it is made. */
  const fresh = $derived(foundKey === key ? found : null);
  const chain = $derived(fresh && asked !== null ? chainOf(fresh.index.why, asked) : null);
  const moments = $derived(found?.index.moments ?? []);

  /** Another run: simulated in the worker; the one before stays on the page until it is there. */
  $effect(() => {
    const wanted = key;
    const controller = new AbortController();
    untrack(() => {
      problem = '';
      runOnce(run, controller.signal).then(
        (next) => show(next, wanted),
        (error: unknown) => (problem = failureMessage(error)),
      );
    });
    return () => controller.abort();
  });

  function show(next: RunResult, wanted: string): void {
    const { playing, atMs, endMs } = player;
    // A reader who looked at the end of the run before looks at the end of this one.
    const before = found && (atMs >= endMs ? Infinity : atMs);
    found = next;
    foundKey = wanted;
    asked = null;
    player.load(next.index, run.atMs ?? before ?? next.index.momentsMs[0] ?? 0);
    restMs = run.atMs === null ? player.atMs : null;
    isCut &&= playing;
    if (playing) player.play();
  }

  /** The back button, or a link, to another instant of the same run. */
  $effect(() => {
    const { atMs } = run;
    if (atMs !== null) untrack(() => foundKey === key && player.halt(atMs));
  });
  $effect(() => {
    if (!run.beside) player.extend(0);
  });
  /** The address bar names this very instant, as soon as the run stands still. */
  $effect(() => {
    if (player.playing || !fresh) return;
    const link = formatAddress({ ...run, atMs: player.atMs });
    const timer = setTimeout(() => here.note(link), 200);
    return () => clearTimeout(timer);
  });

  /** A run that is under way is finished first: a steady drag would otherwise never show one. */
  $effect(() => {
    if (fresh && drag?.next) untrack(() => catchUp({ next: null }));
  });

  function catchUp(then: typeof drag): void {
    if (drag?.next) here.replace(formatAddress(drag.next));
    drag = then;
  }
  const go = (next: RunAddress) => here.go(formatAddress(next));

  /** To the moment, and to the one it speaks of. */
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
    go,
    open: (link: string) => here.go(link),
    /** To another run as a step of a drag, which is one entry of the history. `settle` ends it. */
    adjust(next: RunAddress): void {
      if (!drag) go(next);
      drag = { next: drag && next };
    },
    settle: () => catchUp(null),
    get isAdjusting() {
      return drag !== null;
    },
    /** The run on the page is the one that the address asks for. */
    get isFresh() {
      return fresh !== null;
    },
    get isMoved() {
      return player.atMs !== restMs;
    },
    get isCut() {
      return isCut && !run.beside && player.atMs < player.endMs;
    },
    get found() {
      return found;
    },
    get problem() {
      return problem;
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
    select: (name: string | null) => (selected = name),
    /** What brought this record about? Null: enough of that. */
    ask: (seq: number | null) => (asked = seq),
    follow,
    showAll,
    /** The run up to a moment; all of it again when that is on view already. */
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
