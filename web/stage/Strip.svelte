<!-- The timeline under the stage. Pressing or dragging moves the cursor, which snaps to a step that is near. -->
<script lang="ts">
  import { nowText } from '../../core/frame/figure/axis.ts';
  import type { Figure } from '../../core/frame/figure/figure.ts';
  import { stripHeight, stripMargins, stripShapes } from '../../core/frame/stage/draw-strip.ts';
  import { momentOf } from '../../core/frame/stage/playback.ts';
  import type { Stage } from '../../core/frame/stage/stage.ts';
  import { createPainter } from './painter.ts';
  import type { Stepper } from './stepper.svelte.ts';

  const { stage, figure, stepper }: { stage: Stage; figure: Figure; stepper: Stepper } = $props();
  const snapPx = 5;
  const paint = createPainter();
  let width = $state(0);
  const zoom = $derived(Math.max(1, Math.min(width / 800, 1.4)));
  const size = $derived({ width: width / zoom, height: stripHeight(figure) });
  const steps = $derived(stage.steps.slice(0, stepper.lastStep + 1));
  const nowMs = $derived(momentOf(stage, stepper.position).now.atMs);
  const axis = $derived({
    fromMs: figure.startMs ?? 0,
    toMs: figure.endMs,
    left: 0,
    right: size.width - stripMargins.left,
  });

  function seek({ clientX, currentTarget }: PointerEvent): void {
    const x = (clientX - (currentTarget as Element).getBoundingClientRect().left) / zoom - stripMargins.left;
    const msPerPx = (axis.toMs - axis.fromMs) / axis.right;
    const atMs = Math.max(0, axis.fromMs + x * msPerPx);
    const distances = steps.map((step) => Math.abs(step.atMs - atMs));
    const nearest = Math.min(...distances);
    if (nearest <= snapPx * msPerPx) stepper.go(distances.lastIndexOf(nearest));
    else stepper.seek(Math.min(Math.round(atMs), steps.at(-1)!.atMs));
  }

  function grab(event: PointerEvent & { currentTarget: HTMLElement }): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    seek(event);
  }
</script>

<!-- Its keys are handled by the player around it. -->
<div
  class="strip"
  role="slider"
  tabindex="0"
  aria-label="Timeline"
  aria-valuemin={1}
  aria-valuemax={steps.length}
  aria-valuenow={stepper.position.step + 1}
  aria-valuetext="Step {stepper.position.step + 1}, at {nowText(stepper.atMs, axis)}"
  style:height="{size.height * zoom}px"
  bind:clientWidth={width}
  onpointerdown={grab}
  onpointermove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
>
  {#if width > 0}
    <svg
      viewBox="{-stripMargins.left} 0 {size.width} {size.height}"
      aria-hidden="true"
      {@attach paint(stripShapes(figure, steps, nowMs, size))}
    ></svg>
  {/if}
</div>

<style>
  .strip {
    flex: none;
    border-radius: 4px;
    cursor: ew-resize;
    touch-action: pan-y;
    user-select: none;
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }
</style>
