<!-- The debugger's timeline, with a handle at the end of the reader's last fault. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { lastChange, lastingOf } from '../../branches/decisions.ts';
  import CursorFigure from '../../debugger/CursorFigure.svelte';
  import { stepOf } from '../../debugger/what-if/options.ts';
  import type { ExploreState } from './visit.svelte.ts';
  import { variantTitle } from '../../../lessons/kit/run-title.ts';

  interface Props extends ComponentProps<typeof CursorFigure> {
    visit: ExploreState;
    /** Moves the end of the last fault. */
    onresize: (toMs: number) => void;
  }
  const { visit, onresize, figure, ...drawn }: Props = $props();

  const fault = $derived(lastingOf(lastChange(visit.run.decisions)));
  /** The axis is fixed during a drag. */
  let dragged = $state.raw<{ toMs: number; endMs: number; stepMs: number } | null>(null);
  const toMs = $derived(dragged?.toMs ?? fault?.toMs ?? 0);
  const lane = $derived(figure.lanes.find((lane) => lane.id === fault?.who && drawn.laneAction?.fits(lane)));
  const endMs = $derived(dragged?.endMs ?? Math.max(figure.endMs, lane ? 1.05 * toMs : 0));
  const stepMs = $derived(dragged?.stepMs ?? stepOf(figure.endMs));
  const grip = $derived.by(() => {
    if (!fault || !lane) return undefined;
    const label = `${Number(((toMs - fault.fromMs) / 1000).toFixed(3))} s`;
    const limits = { minMs: fault.fromMs + stepMs, maxMs: endMs + stepMs, stepMs };
    return { lane: lane.id, name: `How long it lasts for ${lane.name}`, atMs: toMs, label, ...limits };
  });

  function ondrag(atMs: number): void {
    dragged = { toMs: atMs, endMs, stepMs };
    onresize(Math.round(1000 * atMs) / 1000);
  }
  function onrest(): void {
    dragged = null;
    visit.drag.end();
  }
</script>

<CursorFigure
  {...drawn}
  figure={{ ...figure, endMs }}
  title={variantTitle(visit.run.lesson, visit.run)}
  {grip}
  {ondrag}
  {onrest}
/>
