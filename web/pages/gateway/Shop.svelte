<!-- The shop's line and the model's slots at this instant, drawn as on the stage. -->
<script lang="ts">
  import { describeStage } from '../../../core/frame/stage/describe.ts';
  import { stageLooks } from '../../../core/frame/stage/looks.ts';
  import { pictureOf } from '../../../core/frame/stage/picture.ts';
  import { planStage } from '../../../core/frame/stage/plan.ts';
  import type { Stage } from '../../../core/frame/stage/stage.ts';
  import { instantAt } from '../../../core/frame/stage/track.ts';
  import { shopBoxes, type ShopLoad } from '../../../lessons/extras/gateway/load.ts';
  import Shapes from '../../figure/Shapes.svelte';

  const { load, nowMs }: { load: ShopLoad; nowMs: number } = $props();
  const steps = [{ atMs: 0, seq: 0, text: '', focus: 'model', messages: [] }];
  let width = $state(0);
  const stage: Stage = $derived({ boxes: shopBoxes(load, nowMs), wires: [], steps });
  const plan = $derived(planStage(stage, { width, height: width < 520 ? 0 : 200 }));
  /** The one row of boxes, without the room that a stage leaves for cards and wires. */
  const { y, height } = $derived(plan.frames.get('model')!);
</script>

<div bind:clientWidth={width}>
  {#if width > 0}
    <svg
      {width}
      {height}
      viewBox="0 {y} {width} {height}"
      role="img"
      aria-label={describeStage(stage, instantAt(nowMs)).join(' ')}
    >
      <svelte:element this={'style'}>{stageLooks}</svelte:element>
      <Shapes shapes={pictureOf(stage, plan, { step: 0, atMs: nowMs }).shapes} />
    </svg>
  {/if}
</div>

<style>
  div {
    min-width: 0;
    margin-bottom: 10px;
    overflow: hidden;
  }
  svg {
    display: block;
  }
  @media (max-width: 700px) {
    div {
      margin-bottom: 2px;
    }
  }
</style>
