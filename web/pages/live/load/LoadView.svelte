<!-- The first screen of the live page: permits, calls and failures along one axis of clock time. It shares the debugger's cursor. -->
<script lang="ts">
  import type { Load } from '../../../../core/pictures/recording/load-data.ts';
  import { ticksOf, tickText, xOf } from '../../../../core/pictures/timeline/axis.ts';
  import { formatTimeOfDay, stepTime } from '../../../../core/text/duration.ts';
  import type { Debugging } from '../../../debugger/debugging.svelte.ts';
  import { isTaken } from '../../../player/keys.ts';
  import Calls from './Calls.svelte';
  import Permits from './Permits.svelte';
  import type { Scale } from './scale.ts';
  import Troubles from './Troubles.svelte';

  interface Props {
    load: Load;
    debugging: Debugging;
    /** The name of the clock, such as `UTC`. */
    zone: string;
    isLive: boolean;
    /** The reader has gone to the last step. */
    onend: () => void;
  }
  const { load, debugging, zone, isLive, onend }: Props = $props();

  /** A young recording grows into an axis of this length, so that the picture doesn't rescale at every redraw. */
  const shortestLiveMs = 30_000;
  const tickGap = 96;
  /** Half the width of a tick's label. */
  const labelMargin = 38;

  let width = $state(0);
  let ruler = $state<HTMLElement>();
  const { cursor, stage } = $derived(debugging);
  const step = $derived(stage.steps[cursor.step]!);
  const isAtEnd = $derived(cursor.step === cursor.lastStep);
  const part = $derived(load.parts.findLast(({ fromMs }) => fromMs <= cursor.atMs) ?? load.parts[0]!);
  const scale = $derived.by((): Scale => {
    const { fromMs, toMs: endMs } = part;
    const toMs = Math.max(endMs, fromMs + (isLive && !load.isTrimmed && load.parts.length === 1 ? shortestLiveMs : 1));
    const axis = { fromMs, toMs, left: 0, right: width, startedAtMs: debugging.run!.figure.clockMs };
    return { axis, endMs, ticks: ticksOf(axis, tickGap), cursorMs: isAtEnd ? undefined : cursor.atMs };
  });
  const labelled = $derived(
    scale.ticks.filter((atMs) => Math.abs(xOf(scale.axis, atMs) - width / 2) <= width / 2 - labelMargin),
  );
  const caption = $derived(isAtEnd && isLive ? 'The present' : `${stepTime(step)} ${step.text}`);

  function go(index: number): void {
    cursor.go(index);
    if (index >= cursor.lastStep) onend();
  }

  function onkeydown(event: KeyboardEvent): void {
    const index = { ArrowLeft: cursor.step - 1, ArrowRight: cursor.step + 1, Home: 0 }[event.key];
    if (index === undefined || isTaken(event)) return;
    event.preventDefault();
    cursor.go(index);
  }

  /** A mouse may drag the cursor, but a finger that moves is scrolling. */
  function point(event: MouseEvent): void {
    const isDrag = event.buttons === 1 && (event as PointerEvent).pointerType === 'mouse';
    if ((event.type !== 'click' && !isDrag) || !(event.target as Element).closest('.strip')) return;
    const { fromMs, toMs } = scale.axis;
    const share = (event.clientX - ruler!.getBoundingClientRect().left) / width;
    cursor.seek(Math.min(scale.endMs, fromMs + Math.max(0, share) * (toMs - fromMs)));
  }
</script>

<svelte:document {onkeydown} />

<div class="load">
  <!-- The slider does by keyboard what a click on a track does. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="tracks" onclick={point} onpointermove={point}>
    <div class="axis">
      <p>{isAtEnd && isLive ? 'Now' : 'At'} {formatTimeOfDay(scale.axis.startedAtMs! + cursor.atMs, 1)} {zone}</p>
      <div class="ruler" bind:this={ruler} bind:clientWidth={width} aria-hidden="true">
        {#each labelled as atMs (atMs)}
          <span style:left="{xOf(scale.axis, atMs)}px">{tickText(atMs, scale.axis)}</span>
        {/each}
      </div>
      <input
        type="range"
        class="unseen"
        aria-label="Moment"
        aria-valuetext={caption}
        max={cursor.lastStep}
        value={cursor.step}
        oninput={({ currentTarget }) => go(currentTarget.valueAsNumber)}
      />
    </div>
    {#if load.gate}<Permits {scale} load={load.gate} atMs={cursor.atMs} />{/if}
    {#if load.calls}<Calls {scale} load={load.calls} atMs={cursor.atMs} />{/if}
    {#if !load.gate && !load.calls}<p>
        No process has asked for a lock, or made a call through a retry or a breaker.
      </p>{/if}
  </div>
  <p class="moment" aria-live={cursor.isAnnounced ? 'polite' : 'off'}>
    {#if isAtEnd}
      <span class="no-print">To look back, click the picture or press ←.</span>
    {:else}
      <time>{stepTime(step)}</time> <span class="said">{step.text}</span>
    {/if}
  </p>
  <Troubles steps={stage.steps} troubles={load.troubles} {cursor} />
</div>

<style>
  .load {
    --columns: minmax(0, 1fr);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    padding: 8px 0 24px;
    font: 15px/1.35 var(--sans);
    font-variant-numeric: tabular-nums;
  }
  .load :global(h2) {
    margin: 0;
    font: 620 15px/1.35 var(--sans);
  }
  .load :global(p:not(.harm)) {
    color: var(--soft);
  }
  .load :global(b) {
    margin-right: 4px;
    color: var(--ink);
    font-size: 22px;
    font-weight: 620;
  }
  .tracks {
    display: grid;
    gap: 18px;
    border-radius: 2px;
  }
  .tracks:has(:focus-visible) {
    outline: 2px solid var(--calls);
    outline-offset: 6px;
  }
  /* A phone shows one track at a time, and each needs the times. */
  .axis {
    position: sticky;
    top: 0;
    z-index: 1;
    display: grid;
    grid-template-columns: var(--columns);
    margin-bottom: -14px;
    background: var(--ground);
    font-size: 13px;
  }
  .ruler {
    position: relative;
    height: 20px;
  }
  .ruler span {
    position: absolute;
    translate: -50%;
  }
  .moment {
    min-height: 2lh;
  }
  .said {
    margin-left: 12px;
    color: var(--ink);
  }
  @media (min-width: 701px) {
    .load {
      --columns: 240px minmax(0, 1fr);
    }
    .moment {
      min-height: 1lh;
      margin-left: 240px;
    }
  }
</style>
