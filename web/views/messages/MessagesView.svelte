<!-- The messages around the cursor, and what each participant did meanwhile. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { nameOf } from '../../../core/text/names.ts';
  import type { ViewProps } from '../view-props.ts';
  import Lanes from './Lanes.svelte';
  import { windowAround, type TimeWindow } from './geometry.ts';

  const { index, names, endMs, nowMs, ...rest }: ViewProps = $props();

  /** The zoom factor of one button press. */
  const factor = 4;
  /** Starts zoomed in far enough to see a typical message in flight. */
  let wantedMs = $state(untrack(() => Math.min(endMs, 60 * index.flights.medianMs)));
  const lengthMs = $derived(Math.max(1, Math.min(endMs, wantedMs)));
  /** Where a gesture has moved the view, where the cursor was then, and whether the gesture is still going. */
  let moved = $state.raw<{ aroundMs: number; cursorMs: number; isHeld: boolean } | null>(null);
  /** Once the cursor moves, the view follows it again. */
  const aroundMs = $derived(moved && (moved.isHeld || moved.cursorMs === nowMs) ? moved.aroundMs : nowMs);
  const view = $derived(windowAround(aroundMs, lengthMs, Math.max(1, endMs)));
  const hidden = $derived(index.cast.callers.length - names.length);

  function move({ fromMs, toMs }: TimeWindow): void {
    wantedMs = toMs - fromMs;
    moved = { aroundMs: (fromMs + toMs) / 2, cursorMs: nowMs, isHeld: true };
  }

  function release(): void {
    if (moved?.isHeld) moved = { ...moved, isHeld: false };
  }
</script>

{#snippet zoom(label: string, sign: string, toMs: number, disabled: boolean)}
  <button type="button" class="plain" aria-label={label} {disabled} onclick={() => (wantedMs = toMs)}>{sign}</button>
{/snippet}

<div class="view">
  <Lanes {index} {names} {nowMs} endMs={Math.max(1, endMs)} {view} {...rest} onmove={move} onrelease={release} />
  <div class="below no-print row wrap">
    <div role="group" aria-label="Visible time range">
      {@render zoom('Zoom out', '–', lengthMs * factor, lengthMs >= endMs)}
      {@render zoom('Zoom in', '+', lengthMs / factor, lengthMs <= 20)}
    </div>
    <p class="label hint">
      Drag to move, <span class="wheel">Ctrl/⌘ + wheel</span><span class="fingers">pinch</span> to zoom
    </p>
    {#if hidden > 0}
      <label class="label">
        and {hidden} more
        <select
          aria-label="Participant to show"
          value={rest.selected ?? ''}
          onchange={(event) => rest.onselect(event.currentTarget.value || null)}
        >
          <option value="">choose one</option>
          {#each index.cast.callers as name (name)}<option value={name}>{nameOf(name)}</option>{/each}
        </select>
      </label>
    {/if}
  </div>
</div>

<style>
  .below {
    gap: 0 8px;
  }
  .below > label {
    margin-left: auto;
  }
  .below button {
    width: 40px;
    padding: 0;
    font-size: 17px;
    color: var(--soft);
  }
  /* The hint depends on the input device. */
  .hint {
    white-space: nowrap;
    opacity: 0;
  }
  .view:hover .hint {
    opacity: 1;
  }
  .fingers {
    display: none;
  }
  @media (max-width: 1000px) {
    .hint {
      order: 1;
    }
  }
  @media (hover: none) {
    .hint {
      opacity: 1;
    }
    .wheel {
      display: none;
    }
    .fingers {
      display: inline;
    }
  }
</style>
