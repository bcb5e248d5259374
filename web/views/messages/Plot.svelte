<!-- The content of the plot's SVG: bars for states, and lines for messages. -->
<!-- Elements are keyed by index, so that moving the cursor updates them instead of recreating them. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Bar, LaneWindow } from '../../../core/frame/views/lanes.ts';
  import type { NarratedIndex } from '../../../core/frame/narration/moments.ts';
  import { knotsOf } from '../../../core/frame/narration/why.ts';
  import Messages from './Messages.svelte';

  interface Props extends Pick<ComponentProps<typeof Messages>, 'geometry' | 'selected' | 'lit' | 'pointer'> {
    index: NarratedIndex;
    shown: LaneWindow;
  }
  const { index, shown, geometry, selected, lit, pointer }: Props = $props();

  const { across, x, bar, inside } = $derived(geometry);
  const names = $derived(shown.lanes.map(({ name }) => name));
  const laneOf = (participant: string) => across(names.indexOf(participant));
  const thickness: Record<Bar['mark'], number> = {
    holds: 11,
    calls: 11,
    waits: 6,
    'backs-off': 6,
    doubtful: 8,
    lost: 4,
    still: 4,
    other: 8,
    idle: 2,
    done: 2,
  };
  const knots = $derived(knotsOf(index.why, lit).filter(({ who }) => names.includes(who)));
  /** A bar is labelled only if the whole label fits. */
  const hasRoom = ({ fromMs, toMs, word }: Bar) => inside(toMs) - inside(fromMs) > 6.3 * word.length + 8;
</script>

{#each shown.lanes as { bars }, lane (lane)}
  {#each bars as span, i (i)}
    <rect {...bar(span.fromMs, span.toMs, across(lane), thickness[span.mark])} class="bar" data-mark={span.mark} />
    {#if hasRoom(span)}
      <text x={inside(span.fromMs) + 4} y={across(lane) - 10} class="word" data-mark={span.mark}>{span.word}</text>
    {/if}
  {/each}
{/each}
<Messages flights={shown.flights} {geometry} {laneOf} service={index.cast.service} {selected} {lit} {pointer} />
{#each knots as { seq, atMs, who } (seq)}
  <circle cx={x(atMs)} cy={laneOf(who)} r="5.5" class="knot" />
{/each}

<style>
  .knot {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2;
  }
  .bar {
    fill: var(--mark);
  }
  .bar[data-mark='backs-off'] {
    fill-opacity: 0.55;
  }
  .word {
    font-size: 11.5px;
    fill: var(--mark-ink, var(--soft));
    paint-order: stroke;
    stroke: var(--ground);
    stroke-width: 6px;
    stroke-linejoin: round;
  }
</style>
