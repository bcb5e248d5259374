<!-- A story's timeline, under its stage. Pressing, dragging and the arrow keys move the cursor. -->
<script lang="ts">
  import { axisOf, nowText } from '../../core/frame/figure/axis.ts';
  import type { Figure } from '../../core/frame/figure/figure.ts';
  import { stripHeight, stripMargins, stripShapes } from '../../core/frame/stage/draw-strip.ts';
  import Scrubber from './Scrubber.svelte';

  interface Props {
    figure: Figure;
    /** The run to compare with. */
    ghost?: Figure | undefined;
    nowMs: number;
    onseek: (atMs: number) => void;
  }
  const { figure, nowMs, onseek }: Props = $props();
  let width = $state(0);
  const size = $derived({ width, height: stripHeight(figure) });
  const axis = $derived(axisOf(figure, 0, width - stripMargins.left));
</script>

<div style:flex="none" style:height="{size.height}px" bind:clientWidth={width}>
  <Scrubber
    shapes={width > 0 ? stripShapes(figure, [], nowMs, size) : []}
    view={{ x: -stripMargins.left, y: 0, ...size }}
    value={{ min: axis.fromMs, max: axis.toMs, now: Math.round(nowMs), text: nowText(nowMs, axis) }}
    onpoint={(x) => onseek(axis.fromMs + Math.max(0, Math.min(1, x / axis.right)) * (axis.toMs - axis.fromMs))}
  />
</div>
