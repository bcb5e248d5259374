<!--
  A run's figure with the cursor. Pressing a participant's bar opens its menu; pressing elsewhere moves the cursor.
-->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { xOf } from '../../../core/frame/figure/axis.ts';
  import type { Lane } from '../../../core/frame/figure/figure.ts';
  import { planOf } from '../../../core/frame/figure/plan.ts';
  import { textWidth } from '../../../core/frame/figure/shape.ts';
  import Figure from '../../figure/Figure.svelte';
  import type { MenuPosition } from '../../views/what-if/options.ts';

  interface Props extends Pick<
    ComponentProps<typeof Figure>,
    'figure' | 'title' | 'beside' | 'grips' | 'ondrag' | 'onrest'
  > {
    /** Null: no cursor. */
    nowMs: number | null;
    /** Drawn only up to the cursor. */
    isCut?: boolean;
    /** The lanes that can be pressed. */
    lanes?: readonly Lane[];
    onseek: (atMs: number) => void;
    /** @param atMs null for a press on the name, or by keyboard. */
    onpress?: (lane: Lane, atMs: number | null, position: MenuPosition) => void;
  }
  const { nowMs, isCut = false, lanes = [], onseek, onpress, ...drawn }: Props = $props();
  const { figure, grips = [] } = $derived(drawn);

  let box = $state<HTMLElement>();
  let [width, height] = $state([0, 0]);
  const plan = $derived(planOf(figure, { ...drawn, width, height }));
  const { axis } = $derived(plan);
  const places = $derived(plan.places.filter(({ lane }) => lanes.some(({ id }) => id === lane.id)));

  function instantOf({ clientX, detail }: MouseEvent): number | null {
    const part = (clientX - box!.getBoundingClientRect().left - axis.left) / (axis.right - axis.left);
    return detail > 0 && part >= 0 ? axis.fromMs + Math.min(1, part) * (axis.toMs - axis.fromMs) : null;
  }
  function seek(event: MouseEvent): void {
    const atMs = instantOf(event);
    if (atMs !== null && !(event.target as Element).closest('button, [role="slider"]')) onseek(atMs);
  }
  function press(event: MouseEvent, lane: Lane): void {
    const { left, bottom } = (event.currentTarget as Element).getBoundingClientRect();
    onpress?.(lane, instantOf(event), { x: event.detail > 0 ? event.clientX : left, y: bottom + 28 });
  }
</script>

<!-- Keyboard users have the event list and the arrow keys. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class="poster"
  style:--lanes={figure.lanes.length}
  style:--pill="{grips.length > 0 ? 30 : 0}px"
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
      aria-label="{lane.name}: freeze, cut off or kill"
      aria-haspopup="dialog"
      style:top="{y + bar / 2 - Math.max(20, bar / 2 + 4)}px"
      style:height="{bar + 8}px"
      style:--name="{textWidth(lane.name, plan.nameSize, true)}px"
      onclick={(event) => press(event, lane)}
    ></button>
  {/each}
  <Figure {...drawn} {...isCut && nowMs !== null && { nowMs }} />
  {#if nowMs !== null}<span class="now" style:left="{xOf(axis, nowMs)}px"></span>{/if}
</div>

<style>
  /* High enough for the labels in bars to be drawn. */
  .poster {
    position: relative;
    height: calc(max(var(--height), var(--lanes) * 56px + 30px) + var(--pill));
  }
  /* The room for a handle's label is taken from above, so that no bar moves. */
  @media (min-width: 901px), (max-height: 699px) {
    .poster {
      margin-top: calc(-1 * var(--pill));
    }
  }
  .poster :global(.figure) {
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
      height: calc(max(var(--height), var(--lanes) * 62px + 50px) + var(--pill));
    }
  }
</style>
