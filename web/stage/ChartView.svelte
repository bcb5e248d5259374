<!-- Paints a chart, with the looks that the stage player has added. If it doesn't fit, it scrolls, and keeps its focus in view. -->
<script lang="ts">
  import type { ChartDrawing } from '../../core/pictures/statechart/running/draw-chart.ts';
  import type { Box } from '../../core/pictures/shapes/shape.ts';
  import { createPainter } from './painter.ts';

  interface Props {
    draw: (room: Box) => ChartDrawing;
    /** The accessible name. */
    title: string;
    /** The chart in sentences, for a screen reader. */
    description: readonly string[];
  }

  const { draw, title, description }: Props = $props();
  const paint = createPainter();
  let scroller = $state<HTMLElement>();
  let [width, height] = $state([0, 0]);
  const { view, shapes, focus } = $derived(draw({ x: 0, y: 0, width, height }));
  const scrolls = $derived(view.width > width + 1 || view.height > height + 1);

  $effect(() => {
    if (!scroller || !scrolls || !focus) return;
    scroller.scrollTo({
      left: focus.x - view.x + (focus.width - width) / 2,
      top: focus.y - view.y + (focus.height - height) / 2,
    });
  });

  /** Arrow keys scroll the chart where it can scroll that way. Otherwise they step the stage. */
  function keepScrollKeys(event: KeyboardEvent): void {
    const isAcross = view.width > width && ['ArrowLeft', 'ArrowRight'].includes(event.key);
    if (isAcross || ['ArrowUp', 'ArrowDown'].includes(event.key)) event.stopPropagation();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class="scroller"
  role="group"
  aria-label={title}
  tabindex={scrolls ? 0 : undefined}
  bind:this={scroller}
  class:scrolls
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  onkeydown={keepScrollKeys}
>
  <svg
    width={view.width}
    height={view.height}
    viewBox="{view.x} {view.y} {view.width} {view.height}"
    aria-hidden="true"
    {@attach paint(shapes)}
  ></svg>
  <ul class="unseen">
    {#each description as sentence, i (i)}<li>{sentence}</li>{/each}
  </ul>
</div>

<style>
  .scroller {
    position: relative;
    display: flex;
    flex: 1 1 0;
    min-height: 0;
    scrollbar-width: thin;
    outline-offset: -2px;
  }
  .scrolls {
    overflow: auto;
  }
  svg {
    overflow: visible;
    flex: none;
    margin: auto;
  }
</style>
