<!-- Draws a figure in the available space. All layout comes from `sheetOf`. -->
<script lang="ts">
  import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
  import { sheetOf } from '../../core/pictures/timeline/layout.ts';
  import { looks } from '../../core/pictures/shapes/looks.ts';
  import type { Room, DragGrip } from '../../core/pictures/timeline/plan.ts';
  import Shapes from './Shapes.svelte';

  interface Props extends Omit<Room, 'width' | 'height'> {
    figure: Timeline;
    /** The accessible name. */
    title: string;
    grip?: DragGrip | undefined;
    /** Called at each step of a drag. */
    ondrag?: (atMs: number) => void;
    /** The reader has let go of the grip. */
    onrest?: () => void;
  }

  const { figure, title, grip, ondrag, onrest, ...rest }: Props = $props();
  let [width, height] = $state([0, 0]);
  /** On a screen larger than a laptop's, a figure that has the room is drawn larger, type included. */
  const zoom = $derived(
    width > 0 ? Math.max(1, Math.min(innerWidth / 1280, innerHeight / 800, width / 760, height / 240, 1.7)) : 1,
  );
  const room = $derived({ ...rest, grip, width: width / zoom, height: height / zoom });
  const sheet = $derived(width > 0 && height > 0 ? sheetOf(figure, room) : undefined);
  const shapes = $derived(sheet?.shapes ?? []);
  const events = $derived(figure.told.filter(({ atMs }) => atMs <= (rest.nowMs ?? figure.endMs)));
  let isDragging = false;

  function moveTo(grip: DragGrip, atMs: number): void {
    const steps = Math.round((atMs - grip.minMs) / grip.stepMs);
    const nextMs = Math.min(grip.maxMs, Math.max(grip.minMs, grip.minMs + steps * grip.stepMs));
    if (nextMs !== grip.atMs) ondrag?.(nextMs);
  }

  function drag(event: PointerEvent, grip: DragGrip): void {
    if (!isDragging) return;
    const svg = (event.currentTarget as SVGElement).ownerSVGElement!;
    const { fromMs, toMs, left, right } = sheet!.plan.axis;
    const part = ((event.clientX - svg.getBoundingClientRect().left) / zoom - left) / (right - left);
    moveTo(grip, fromMs + part * (toMs - fromMs));
  }

  function grab(event: PointerEvent): void {
    const handle = event.currentTarget as SVGElement;
    handle.setPointerCapture(event.pointerId);
    handle.focus();
    isDragging = true;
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
    isDragging = false;
    onrest?.();
  }
</script>

<div class="figure" bind:clientWidth={width} bind:clientHeight={height}>
  <svg {width} {height} viewBox="0 0 {room.width} {room.height}" role="group" aria-label={title}>
    <svelte:element this={'style'}>{looks}</svelte:element>
    <g aria-hidden="true"><Shapes {shapes} /></g>
    {#if grip && sheet?.handle}
      {@const { handle } = sheet}
      <rect
        class="handle"
        role="slider"
        rx="6"
        tabindex="0"
        aria-label={grip.name}
        aria-valuemin={grip.minMs / 1000}
        aria-valuemax={grip.maxMs / 1000}
        aria-valuenow={grip.atMs / 1000}
        aria-valuetext={grip.label}
        x={handle.x + handle.width / 2 - 20}
        y={handle.y + handle.height / 2 - Math.max(20, handle.height / 2)}
        width="40"
        height={Math.max(40, handle.height)}
        onpointerdown={grab}
        onpointermove={(event) => drag(event, grip)}
        onpointerup={letGo}
        onpointercancel={() => (isDragging = false)}
        onkeydown={(event) => pressKey(event, grip)}
      />
    {/if}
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
