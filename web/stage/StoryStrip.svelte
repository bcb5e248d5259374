<!-- A story's timeline, under its stage. Pressing, dragging and the arrow keys move the cursor. -->
<script lang="ts">
  import { nowText } from '../../core/frame/figure/axis.ts';
  import type { Figure } from '../../core/frame/figure/figure.ts';
  import { planStrip, storyStripShapes } from '../../core/frame/stage/draw-story-strip.ts';
  import { clamp } from '../../core/frame/stage/scene.ts';
  import Scrubber from './Scrubber.svelte';

  interface Props {
    figure: Figure;
    /** The run to compare with. */
    ghost?: Figure | undefined;
    nowMs: number;
    onseek: (atMs: number) => void;
  }
  const { figure, ghost, nowMs, onseek }: Props = $props();
  let [width, height] = $state([0, 0]);
  const plan = $derived(planStrip(figure, ghost, { width, height }));
  const { fromMs, toMs, left, right } = $derived(plan.axis);
  const seek = (atMs: number) => onseek(clamp(atMs, fromMs, toMs));

  function onkeydown(event: KeyboardEvent): void {
    const share = { ArrowLeft: -0.02, ArrowRight: 0.02, Home: -Infinity, End: Infinity }[event.key];
    if (share === undefined || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    seek(nowMs + share * (toMs - fromMs));
  }
</script>

<div class:compares={ghost} bind:clientWidth={width} bind:clientHeight={height}>
  <Scrubber
    shapes={width > 0 ? storyStripShapes(plan, nowMs) : []}
    view={{ x: 0, y: 0, width, height }}
    value={{ min: fromMs, max: toMs, now: clamp(Math.round(nowMs), fromMs, toMs), text: nowText(nowMs, plan.axis) }}
    onpoint={(x) => seek(fromMs + ((x - left) / (right - left)) * (toMs - fromMs))}
    {onkeydown}
  />
</div>

<style>
  div {
    flex: none;
    height: 116px;
  }
  @media (max-width: 600px), (max-height: 600px) {
    div {
      height: 58px;
    }
    div:not(.compares) {
      display: none;
    }
  }
</style>
