<!-- Draws a figure in the available space. All layout comes from `sheetOf`. -->
<script lang="ts">
  import type { Figure } from '../../core/frame/figure/figure.ts';
  import { sheetOf } from '../../core/frame/figure/layout.ts';
  import { looks } from '../../core/frame/figure/looks.ts';
  import type { Room, DragGrip } from '../../core/frame/figure/plan.ts';
  import Shapes from './Shapes.svelte';

  interface Props extends Omit<Room, 'width' | 'height' | 'grips'> {
    figure: Figure;
    /** The accessible name. */
    title: string;
    grips?: readonly DragGrip[];
    /** Called at each step of a drag. */
    ondrag?: (grip: string, atMs: number) => void;
    /** The reader has let go of a grip. */
    onrest?: () => void;
  }

  const { figure, title, grips = [], ondrag, onrest, ...rest }: Props = $props();
  let [width, height] = $state([0, 0]);
  /** On a screen larger than a laptop's, a figure that has the room is drawn larger, type included. */
  const zoom = $derived(
    width > 0 ? Math.max(1, Math.min(innerWidth / 1280, innerHeight / 800, width / 760, height / 240, 1.7)) : 1,
  );
  const room = $derived({ ...rest, grips, width: width / zoom, height: height / zoom });
  const sheet = $derived(width > 0 && height > 0 ? sheetOf(figure, room) : undefined);
  const shapes = $derived(sheet?.shapes ?? []);
  const events = $derived(figure.told.filter(({ atMs }) => atMs <= (rest.nowMs ?? figure.endMs)));
  let dragged = $state('');

  function moveTo(grip: DragGrip, atMs: number): void {
    const steps = Math.round((atMs - grip.minMs) / grip.stepMs);
    const nextMs = Math.min(grip.maxMs, Math.max(grip.minMs, grip.minMs + steps * grip.stepMs));
    if (nextMs !== grip.atMs) ondrag?.(grip.id, nextMs);
  }

  function drag(event: PointerEvent, grip: DragGrip): void {
    if (dragged !== grip.id) return;
    const svg = (event.currentTarget as SVGElement).ownerSVGElement!;
    const { fromMs, toMs, left, right } = sheet!.plan.axis;
    const part = ((event.clientX - svg.getBoundingClientRect().left) / zoom - left) / (right - left);
    moveTo(grip, fromMs + part * (toMs - fromMs));
  }

  function grab(event: PointerEvent, grip: DragGrip): void {
    const handle = event.currentTarget as SVGElement;
    handle.setPointerCapture(event.pointerId);
    handle.focus();
    dragged = grip.id;
    // Don't select text while dragging.
    event.preventDefault();
  }

  function pressKey(event: KeyboardEvent, grip: DragGrip): void {
    const toMs = {
      ArrowLeft: grip.atMs - grip.stepMs,
      ArrowDown: grip.atMs - grip.stepMs,
      ArrowRight: grip.atMs + grip.stepMs,
      ArrowUp: grip.atMs + grip.stepMs,
      Home: grip.minMs,
      End: grip.maxMs,
    }[event.key];
    if (toMs === undefined) return;
    // Otherwise the arrow keys would also change the page’s beat.
    event.preventDefault();
    event.stopPropagation();
    moveTo(grip, toMs);
    onrest?.();
  }

  function letGo(): void {
    dragged = '';
    onrest?.();
  }
</script>

<div class="figure" bind:clientWidth={width} bind:clientHeight={height}>
  <svg {width} {height} viewBox="0 0 {room.width} {room.height}" role="group" aria-label={title}>
    <svelte:element this={"style"}>{looks}</svelte:element>
    <g aria-hidden="true"><Shapes {shapes} /></g>
    {#each grips as grip (grip.id)}
      {@const shape = shapes.find((other) => other.is === 'grip' && other.id === grip.id)}
      {#if shape?.is === 'grip'}
        <rect
          class="handle"
          role="slider"
          rx="6"
          tabindex="0"
          aria-label={grip.name}
          aria-valuemin={grip.minMs / 1000}
          aria-valuemax={grip.maxMs / 1000}
          aria-valuenow={grip.atMs / 1000}
          aria-valuetext={grip.label ?? `${grip.atMs / 1000} s`}
          x={shape.x + shape.width / 2 - 20}
          y={shape.y + shape.height / 2 - Math.max(20, shape.height / 2)}
          width="40"
          height={Math.max(40, shape.height)}
          onpointerdown={(event) => grab(event, grip)}
          onpointermove={(event) => drag(event, grip)}
          onpointerup={letGo}
          onpointercancel={() => (dragged = '')}
          onkeydown={(event) => pressKey(event, grip)}
        />
      {/if}
    {/each}
  </svg>
  <ol class="unseen">
    {#each events as { atMs, text } (`${atMs} ${text}`)}<li>{text}</li>{/each}
  </ol>
</div>

<style>
  .figure {
    position: relative;
    width: 100%;
    height: 100%;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  svg {
    position: absolute;
    inset: 0;
  }
  .handle {
    fill: transparent;
    cursor: ew-resize;
    touch-action: none;
  }
  .handle:focus {
    outline: none;
  }
  .handle:focus-visible {
    stroke: var(--calls);
    stroke-width: 3;
  }
</style>
