<!-- The figure, with bars to press and a handle at the end of the reader's last fault; or two runs, compared. -->
<script lang="ts">
  import type { Lane } from '../../../core/frame/figure/figure.ts';
  import { lastChange, lastingOf } from '../../branches/decisions.ts';
  import { type MenuPosition, stepOf } from '../../views/what-if/options.ts';
  import Compare from './Compare.svelte';
  import CursorFigure from './CursorFigure.svelte';
  import { busyMs, pressable, type ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    /** Called after the cursor has moved to the pressed instant. */
    onpress: (name: string, position: MenuPosition) => void;
    /** Moves the end of the last fault. */
    onresize: (toMs: number) => void;
  }
  const { visit, onpress, onresize }: Props = $props();
  const { run, found, player } = $derived(visit);

  const lanes = $derived(found ? pressable(found) : []);
  const fault = $derived(lastingOf(lastChange(run.decisions)));
  /** The axis is fixed during a drag. */
  let dragged = $state.raw<{ toMs: number; endMs: number; stepMs: number } | null>(null);
  const toMs = $derived(dragged?.toMs ?? fault?.toMs ?? 0);
  const lane = $derived(lanes.find(({ id }) => id === fault?.who));
  const endMs = $derived(dragged?.endMs ?? Math.max(found?.figure.endMs ?? 0, lane ? 1.05 * toMs : 0));
  const stepMs = $derived(dragged?.stepMs ?? stepOf(found?.figure.endMs ?? 0));
  const grips = $derived.by(() => {
    if (!fault || !lane) return [];
    const label = `${Number(((toMs - fault.fromMs) / 1000).toFixed(3))} s`;
    const limits = { minMs: fault.fromMs + stepMs, maxMs: endMs + stepMs, stepMs };
    return [{ id: 'end', lane: lane.id, name: `How long it lasts for ${lane.name}`, atMs: toMs, label, ...limits }];
  });

  function drag(_: string, atMs: number): void {
    dragged = { toMs: atMs, endMs, stepMs };
    onresize(Math.round(1000 * atMs) / 1000);
  }
  function rest(): void {
    dragged = null;
    visit.drag.end();
  }

  function press(pressed: Lane, atMs: number | null, position: MenuPosition): void {
    const round = (ms: number) => Math.round((5 * ms) / stepMs) * (stepMs / 5);
    if (atMs !== null) player.halt(round(atMs));
    else if (!visit.isMoved) player.halt(round(busyMs(pressed, endMs)));
    onpress(pressed.id, position);
  }

  /** A link may point to an instant that only the longer of two runs has. */
  function extend(otherMs: number): void {
    player.extend(otherMs);
    if (run.atMs !== null && run.atMs > player.atMs) player.halt(run.atMs);
  }
  const caption = $derived(found ? (player.moment?.caption ?? 'Nothing has happened yet.') : '');
</script>

<section
  class="stage"
  class:alone={!run.beside}
  class:stale={!visit.loader.current}
  aria-label="Figure"
  data-now-ms={player.atMs}
>
  <p class="caption unseen" aria-live={player.playing ? 'off' : 'polite'}>{caption}</p>
  {#if found && run.beside}
    <Compare {run} {found} nowMs={player.atMs} onseek={player.halt} onend={extend} />
  {:else if found}
    <CursorFigure
      figure={{ ...found.figure, endMs }}
      title={run.variant.title}
      nowMs={visit.isMoved ? player.atMs : null}
      isCut={visit.isCut}
      {lanes}
      {grips}
      onseek={player.halt}
      onpress={press}
      ondrag={drag}
      onrest={rest}
    />
  {:else if !visit.loader.problem}
    <p class="loading" role="status">Running it…</p>
  {/if}
</section>

<style>
  .stage {
    /* The height that the heading and the three columns leave. */
    --height: clamp(300px, 100vh - 474px, 480px);
    position: relative;
    min-width: 0;
    min-height: var(--height);
    break-inside: avoid;
  }
  .stage:not(.alone) {
    --height: 250px;
  }
  /* The previous run stays until the next one is ready, faded if that takes long enough to notice. */
  .stale :global(svg) {
    opacity: 0.4;
    transition: opacity 0.15s 0.3s;
  }
  /* Delayed, since a short run is ready before this could be read. */
  .loading {
    padding-top: 100px;
    color: var(--soft);
    text-align: center;
    animation: come 0.1s 0.3s backwards;
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
  @media (max-height: 500px) {
    .stage {
      --height: 260px;
    }
  }
  /* The figure stays visible while the knobs below it are changed. */
  @media screen and (max-width: 900px) and (min-height: 700px) {
    .alone {
      position: sticky;
      z-index: 1;
      top: 0;
      background: var(--ground);
    }
  }
</style>
