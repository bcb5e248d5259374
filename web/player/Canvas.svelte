<!-- Fills its parent with shapes that are drawn for its size. -->
<script lang="ts">
  import type { Shape } from '../../core/pictures/shapes/shape.ts';
  import { createPainter } from '../stage/painter.ts';

  interface Props {
    shapes: readonly Shape[];
    label: string;
    width: number;
    height: number;
  }
  let { shapes, label, width = $bindable(), height = $bindable() }: Props = $props();
  const paint = createPainter();
</script>

<div bind:clientWidth={width} bind:clientHeight={height}>
  <svg role="img" aria-label={label} {width} {height} {@attach paint(shapes)}></svg>
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    contain: size layout;
    /* The painter replaces elements, and a press that began on one would be lost. */
    pointer-events: none;
  }
  svg {
    display: block;
    overflow: visible;
    will-change: transform;
  }
</style>
