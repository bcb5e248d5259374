<!-- The full timeline, with bars to press and a handle at the end of the reader's last fault; or two runs, compared. -->
<script lang="ts">
  import type { Lane } from '../../../core/frame/figure/figure.ts';
  import { lastChange, lastingOf } from '../../branches/decisions.ts';
  import { stepOf } from '../../views/what-if/options.ts';
  import Compare from './Compare.svelte';
  import CursorFigure from './CursorFigure.svelte';
  import type { ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    /** Called after the cursor has moved to the pressed instant. */
    onpress: (lane: Lane, anchor: HTMLElement) => void;
    /** Moves the end of the last fault. */
    onresize: (toMs: number) => void;
  }
  const { visit, onpress, onresize }: Props = $props();
  const { run, found, cursor } = $derived(visit);

  const lanes = $derived(found?.figure.lanes.filter(isPressable) ?? []);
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

  /** Whether a lane shows what a single participant does, as opposed to what it stores. */
  function isPressable({ id, spans }: Lane): boolean {
    const { callers, others } = found!.index.cast;
    const isStore = spans.every(({ look }) => ['ground', 'ghost', 'gap', 'none'].includes(look));
    return callers.includes(id) || (others.includes(id) && !isStore);
  }

  function press(pressed: Lane, atMs: number | null, anchor: HTMLElement): void {
    if (atMs !== null) cursor.seek(Math.round((5 * atMs) / stepMs) * (stepMs / 5));
    onpress(pressed, anchor);
  }
</script>

<div class="timelines stack">
  {#if found && run.beside}
    <Compare {visit} {found} />
  {:else if found}
    <CursorFigure
      figure={{ ...found.figure, endMs }}
      title={run.variant.title}
      nowMs={cursor.movingMs}
      {lanes}
      {grips}
      onseek={cursor.seek}
      onpress={press}
      ondrag={drag}
      onrest={rest}
    />
  {/if}
</div>

<style>
  /* The lanes' buttons are a little wider than the figure. */
  .timelines {
    position: relative;
    flex: 1;
    margin: 0 -12px;
    padding: 0 12px;
    overflow: hidden auto;
    scrollbar-width: thin;
  }
</style>
