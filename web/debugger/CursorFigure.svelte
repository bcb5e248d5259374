<!--
  A run's figure with the cursor. Pressing a participant's bar opens its menu; pressing elsewhere moves the cursor.
-->
<script lang="ts">
  import { notesHeight } from '../../core/pictures/timeline/plan-notes.ts';
  import type { ComponentProps } from 'svelte';
  import { xOf } from '../../core/pictures/timeline/axis.ts';
  import type { Lane } from '../../core/pictures/timeline/timeline.ts';
  import { planOf } from '../../core/pictures/timeline/plan.ts';
  import { textWidth } from '../../core/pictures/shapes/shape.ts';
  import Figure from '../figure/Figure.svelte';
  import type { Cursor } from './cursor.svelte.ts';
  import { stepOf } from './what-if/options.ts';

  interface Props extends Pick<
    ComponentProps<typeof Figure>,
    'figure' | 'title' | 'beside' | 'grip' | 'ondrag' | 'onrest'
  > {
    cursor: Cursor;
    /** Makes lanes pressable. The cursor first moves to the pressed instant. */
    laneAction?: { fits: (lane: Lane) => boolean; press: (lane: Lane, anchor: HTMLElement) => void } | undefined;
  }
  const { cursor, laneAction, ...drawn }: Props = $props();
  const { figure } = $derived(drawn);

  let box = $state<HTMLElement>();
  let [width, height] = $state([0, 0]);
  const plan = $derived(planOf(figure, { ...drawn, width, height }));
  const { axis } = $derived(plan);
  const places = $derived(plan.places.filter(({ lane }) => laneAction?.fits(lane)));

  /** @returns null for a press on a name, or by keyboard. */
  function instantOf({ clientX, detail }: MouseEvent): number | null {
    const part = (clientX - box!.getBoundingClientRect().left - axis.left) / (axis.right - axis.left);
    return detail > 0 && part >= 0 ? axis.fromMs + Math.min(1, part) * (axis.toMs - axis.fromMs) : null;
  }
  function seek(event: MouseEvent): void {
    const atMs = instantOf(event);
    if (atMs !== null && !(event.target as Element).closest('button, [role="slider"]'))
      cursor.seek(Math.round(1000 * atMs) / 1000);
  }
  function press(lane: Lane, event: MouseEvent & { currentTarget: HTMLElement }): void {
    const [atMs, unitMs] = [instantOf(event), stepOf(figure.endMs) / 5];
    if (atMs !== null) cursor.seek(Math.round(atMs / unitMs) * unitMs);
    laneAction?.press(lane, event.currentTarget);
  }
</script>

<!-- Keyboard users have the arrow keys. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class="poster"
  style:--notes="{notesHeight(figure, { width })}px"
  style:--lanes={figure.lanes.length}
  bind:this={box}
  bind:clientWidth={width}
  bind:clientHeight={height}
  onclick={seek}
>
  {#each places as { lane, y, height: bar } (lane.id)}
    <button
      type="button"
      class="bare item no-print"
      class:wide={plan.isWide}
      aria-label="{lane.name}: add a fault"
      aria-haspopup="dialog"
      style:top="{y + bar / 2 - Math.max(20, bar / 2 + 4)}px"
      style:height="{bar + 8}px"
      style:--name="{textWidth(lane.name, plan.nameSize, true)}px"
      onclick={(event) => press(lane, event)}
    ></button>
  {/each}
  <Figure {...drawn} />
  <span class="now" style:left="{xOf(axis, cursor.movingMs)}px"></span>
</div>

<style>
  /* High enough for the labels in bars to be drawn. */
  .poster {
    position: relative;
    flex: 1 0 0;
    min-height: calc(var(--lanes) * 48px + 40px + var(--notes));
    max-height: calc(var(--lanes) * 130px + 60px + var(--notes));
  }
  .poster :global(.figure) {
    position: absolute;
    pointer-events: none;
  }
  .poster :global([role='slider']) {
    pointer-events: all;
  }
  button {
    position: absolute;
    inset-inline: -8px;
    padding: 0;
  }
  .wide::after {
    content: '';
    position: absolute;
    top: calc(50% - 2px);
    left: calc(var(--name) + 14px);
    border: 4px solid transparent;
    border-top: 6px solid var(--soft);
  }
  .now {
    position: absolute;
    inset: 0 auto 20px;
    border-left: 2px solid var(--ink);
    /* It may cross a word. */
    opacity: 0.45;
    pointer-events: none;
  }
  @media (max-width: 599px) {
    .poster {
      min-height: calc(var(--lanes) * 62px + 50px + var(--notes));
    }
  }
</style>
