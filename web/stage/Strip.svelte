<!-- The timeline under the stage. Pressing or dragging moves the cursor, which snaps to a step that is near. -->
<script lang="ts">
  import { nowText } from '../../core/frame/figure/axis.ts';
  import type { Figure } from '../../core/frame/figure/figure.ts';
  import { stripHeight, stripMargins, stripShapes } from '../../core/frame/stage/draw-strip.ts';
  import { momentOf } from '../../core/frame/stage/playback.ts';
  import type { Stage } from '../../core/frame/stage/stage.ts';
  import Scrubber from './Scrubber.svelte';
  import type { Stepper } from './stepper.svelte.ts';

  const { stage, figure, stepper }: { stage: Stage; figure: Figure; stepper: Stepper } = $props();
  const snapPx = 5;
  const step = $derived(stepper.position.step + 1);
  let width = $state(0);
  const zoom = $derived(Math.max(1, Math.min(width / 800, 1.4)));
  const size = $derived({ width: width / zoom, height: stripHeight(figure) });
  const { steps } = $derived(stage);
  const nowMs = $derived(momentOf(stage, stepper.position).now.atMs);
  const axis = $derived({
    fromMs: figure.startMs ?? 0,
    toMs: figure.endMs,
    left: 0,
    right: size.width - stripMargins.left,
  });

  function seek(x: number): void {
    const msPerPx = (axis.toMs - axis.fromMs) / axis.right;
    const atMs = Math.max(0, axis.fromMs + x * msPerPx);
    const distances = steps.map((step) => Math.abs(step.atMs - atMs));
    const nearest = Math.min(...distances);
    if (nearest <= snapPx * msPerPx) stepper.go(distances.lastIndexOf(nearest));
    else stepper.seek(Math.min(Math.round(atMs), steps.at(-1)!.atMs));
  }
</script>

<!-- Its keys are handled by the player around it. -->
<div style:flex="none" style:height="{size.height * zoom}px" bind:clientWidth={width}>
  <Scrubber
    shapes={width > 0 ? stripShapes(figure, steps, nowMs, size) : []}
    view={{ x: -stripMargins.left, y: 0, ...size }}
    value={{ min: 1, max: steps.length, now: step, text: `Step ${step}, at ${nowText(stepper.atMs, axis)}` }}
    onpoint={seek}
  />
</div>
