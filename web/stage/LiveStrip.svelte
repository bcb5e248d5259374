<!-- The timeline of a live run. It fills its parent. -->
<script lang="ts">
  import { liveStripShapes } from '../../core/frame/stage/draw-live-strip.ts';
  import { type LiveStrip, type StripView, windowOf } from '../../core/frame/stage/live-strip.ts';
  import { clamp } from '../../core/frame/stage/scene.ts';
  import Scrubber from './Scrubber.svelte';

  const { strip, view, onseek }: { strip: LiveStrip; view: StripView; onseek: (atMs: number) => void } = $props();
  const stepsMs: Partial<Record<string, number>> = {
    ArrowLeft: -1000,
    ArrowDown: -1000,
    ArrowRight: 1000,
    ArrowUp: 1000,
    PageDown: -10_000,
    PageUp: 10_000,
    Home: -Infinity,
    End: Infinity,
  };
  let [width, height] = $state([0, 0]);
  const [now, max] = $derived([Math.floor(view.nowMs / 1000), Math.floor(view.headMs / 1000)]);

  function seek(atMs: number): void {
    onseek(clamp(Math.round(atMs), 0, view.headMs));
  }

  function onpoint(x: number): void {
    const { fromMs, toMs, left, right } = windowOf(strip, view, width);
    seek(fromMs + clamp((x - left) / (right - left), 0, 1) * (toMs - fromMs));
  }

  function onkeydown(event: KeyboardEvent): void {
    const stepMs = stepsMs[event.key];
    if (stepMs === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    seek(view.nowMs + stepMs);
  }
</script>

<div style:height="100%" bind:clientWidth={width} bind:clientHeight={height}>
  <Scrubber
    shapes={width > 0 ? liveStripShapes(strip, view, { width, height }) : []}
    view={{ x: 0, y: 0, width, height }}
    value={{ min: 0, max, now, text: `${now} of ${max} seconds` }}
    {onpoint}
    {onkeydown}
  />
</div>
