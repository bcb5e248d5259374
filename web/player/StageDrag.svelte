<!-- Lets a box on the stage be dragged like the timeline's handle, which remains the control for the keyboard. -->
<script lang="ts">
  import type { Box } from '../../core/pictures/shapes/shape.ts';
  import { snapped, type StripHandle } from './strip-frame.ts';

  interface Props {
    area: Box;
    handle: StripHandle;
    /** The handle's value in words. */
    text: string;
    ondrag: (value: number, isReleased: boolean) => void;
  }
  const { area, handle, text, ondrag }: Props = $props();
  /** How far the pointer travels for the whole range. */
  const rangePx = 240;
  let drag = $state.raw<{ start: PointerEvent; startValue: number; value?: number }>();

  function grab(event: PointerEvent & { currentTarget: Element }): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag = { start: event, startValue: handle.value };
  }

  /** Right and up both raise the value, as they do on a slider's keys. */
  function move({ clientX, clientY, pointerId }: PointerEvent): void {
    if (drag?.start.pointerId !== pointerId) return;
    const movedPx = clientX - drag.start.clientX + drag.start.clientY - clientY;
    const value = snapped(drag.startValue + (movedPx / rangePx) * (handle.max - handle.min), handle);
    if (value === (drag.value ?? drag.startValue)) return;
    drag = { ...drag, value };
    ondrag(value, false);
  }

  function drop(): void {
    if (drag?.value !== undefined) ondrag(drag.value, true);
    drag = undefined;
  }
</script>

<div
  class:invites={handle.invites || drag}
  aria-hidden="true"
  data-stage-drag
  style:left="{area.x}px"
  style:top="{area.y}px"
  style:width="{area.width}px"
  style:height="{area.height}px"
  onpointerdown={grab}
  onpointermove={move}
  onpointerup={drop}
  onpointercancel={drop}
>
  <span>
    {#if drag}<b>{text}</b>{/if}
    <svg viewBox="0 0 30 18"><path d="M6 9h18M10 5 6 9l4 4M20 5l4 4-4 4" /></svg>
  </span>
</div>

<style>
  div {
    position: absolute;
    border-radius: 10px;
    cursor: ew-resize;
    touch-action: pinch-zoom;
  }
  .invites,
  div:hover {
    outline: 2px solid var(--calls);
    outline-offset: -1px;
  }
  span {
    position: absolute;
    top: -7px;
    right: -4px;
    display: flex;
    align-items: center;
    border-radius: 9px;
    background: var(--calls-ink);
    color: var(--ground);
    font: 14px/18px var(--sans);
    white-space: nowrap;
  }
  b {
    padding-left: 9px;
  }
  svg {
    width: 26px;
    height: 13px;
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
