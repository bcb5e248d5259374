<!-- A fallacy's system. It plays once, while it's on screen. With reduced motion, it shows the result. -->
<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { describeStage } from '../../../core/frame/stage/describe.ts';
  import { pictureOf } from '../../../core/frame/stage/picture.ts';
  import { planStage } from '../../../core/frame/stage/plan.ts';
  import { instantAt } from '../../../core/frame/stage/track.ts';
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
  import { endMs, startMs } from '../../../lessons/extras/fallacy-runs.ts';
  import Canvas from '../../player/Canvas.svelte';
  import { frameClock } from '../../player/frame-clock.ts';
  import { playFallacy } from './play-fallacy.ts';

  const { id, isFalse }: { id: Fallacy['id']; isFalse: boolean } = $props();
  let width = $state(0);
  let height = $state(0);
  let isRunning = $state(!prefersReducedMotion.current);
  let atMs = $state(prefersReducedMotion.current ? endMs : startMs);
  const play = $derived(playFallacy(id, isFalse));
  const plan = $derived(planStage(play.view, { width, height }));
  const picture = $derived.by(() => {
    play.seek(atMs);
    const shapes = width > 0 ? pictureOf(play.view, plan, { atMs, isStill: !isRunning }).shapes : [];
    return { shapes, label: describeStage(play.view, instantAt(atMs - (atMs % 1000))).join(' ') };
  });

  function tick(elapsedMs: number): void {
    atMs = Math.min(endMs, atMs + elapsedMs);
    isRunning = atMs < endMs;
  }

  function toggle(): void {
    if (atMs === endMs) atMs = startMs;
    isRunning = !isRunning;
  }
</script>

<div {@attach isRunning && ((element: Element) => frameClock(element, tick))}>
  <Canvas {...picture} bind:width bind:height />
</div>
<button type="button" class="muted" onclick={toggle}>{isRunning ? 'Pause' : 'Play'}</button>

<style>
  div {
    position: relative;
    height: 100%;
  }
  button {
    float: right;
    width: 44px;
    height: 44px;
    border: 0;
    padding: 0;
    background: none;
    text-align: right;
    text-decoration: underline var(--line);
  }
</style>
