<!-- The shop at this instant, drawn as on a lesson's stage. -->
<script lang="ts">
  import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
  import { stageLooks } from '../../../core/pictures/stage/paint/looks.ts';
  import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
  import { instantAt } from '../../../core/pictures/stage/track.ts';
  import type { GameSettings } from '../../../lessons/extras/gateway/rules.ts';
  import { planShop, shopStage } from '../../../lessons/extras/gateway/shop-stage.ts';
  import type { Tally } from '../../../lessons/extras/gateway/tally.ts';
  import { createPainter } from '../../stage/painter.ts';

  const { tally, settings, nowMs }: { tally: Tally; settings: GameSettings; nowMs: number } = $props();
  const paint = createPainter();
  let width = $state(0);
  let height = $state(0);
  const stage = $derived(shopStage(tally, settings, nowMs));
  const shapes = $derived(pictureOf(stage, planShop(stage, { width, height }), { atMs: nowMs }).shapes);
</script>

<svelte:head><svelte:element this={'style'}>{stageLooks}</svelte:element></svelte:head>

<div bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 0 && height > 0}
    <svg
      {width}
      {height}
      role="img"
      aria-label={describeStage(stage, instantAt(nowMs)).join(' ')}
      {@attach paint(shapes)}
    ></svg>
  {/if}
</div>

<style>
  div {
    flex: 0 0 clamp(150px, 42%, 340px);
    min-width: 0;
    margin-bottom: 14px;
    contain: size;
  }
  svg {
    display: block;
  }
  @media (max-width: 700px) {
    div {
      flex-basis: clamp(96px, 48%, 190px);
      margin-bottom: 2px;
    }
  }
</style>
