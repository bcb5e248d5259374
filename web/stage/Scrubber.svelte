<!-- A timeline that can be pressed and dragged. -->
<script lang="ts">
  import type { Box, Shape } from '../../core/frame/figure/shape.ts';
  import { createPainter } from './painter.ts';

  interface Props {
    shapes: readonly Shape[];
    /** The part of the plane that fills the parent. */
    view: Box;
    value: { min: number; max: number; now: number; text: string };
    onkeydown?: (event: KeyboardEvent) => void;
    /** Gets the pointer's x in that plane. */
    onpoint: (x: number) => void;
  }

  const { shapes, view, value, onpoint, onkeydown }: Props = $props();
  const paint = createPainter();

  function follow({ type, pointerId, clientX, currentTarget }: PointerEvent & { currentTarget: HTMLElement }): void {
    if (type === 'pointerdown') currentTarget.setPointerCapture(pointerId);
    else if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, width } = currentTarget.getBoundingClientRect();
    onpoint(view.x + ((clientX - left) * view.width) / width);
  }
</script>

<div
  class="strip"
  role="slider"
  tabindex="0"
  aria-label="Timeline"
  aria-valuemin={value.min}
  aria-valuemax={value.max}
  aria-valuenow={value.now}
  aria-valuetext={value.text}
  {onkeydown}
  onpointerdown={follow}
  onpointermove={follow}
>
  <svg viewBox="{view.x} {view.y} {view.width} {view.height}" aria-hidden="true" {@attach paint(shapes)}></svg>
</div>

<style>
  .strip {
    height: 100%;
    border-radius: 4px;
    cursor: ew-resize;
    touch-action: pan-y;
    user-select: none;
  }
  svg {
    display: block;
    overflow: visible;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }
</style>
