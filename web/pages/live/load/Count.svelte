<!-- How many periods there are at each instant, as an area. Those of frozen processes are hatched, at the bottom. -->
<script lang="ts">
  import { countsOf, type LoadBar } from '../../../../core/pictures/recording/load-data.ts';
  import { xOf } from '../../../../core/pictures/timeline/axis.ts';
  import { fitting, placed, type Scale, widestOf } from './scale.ts';

  interface Props {
    scale: Scale;
    bars: readonly LoadBar[];
    /** The height of one of them. */
    unit: number;
    mark: 'holds' | 'calls';
  }
  const { scale, bars, unit, mark }: Props = $props();
  const id = $props.id();
  const frozen = $derived(bars.filter(({ isFrozen }) => isFrozen));
  const widest = $derived(widestOf(placed(frozen, scale)));

  /** A count that lasts for less than a pixel, as when a permit changes hands, would only draw a spike downwards. */
  function pathOf(own: readonly LoadBar[]): string {
    const changes = countsOf(own).map(({ atMs, count }) => ({
      x: xOf(scale.axis, Math.min(atMs, scale.endMs)),
      count,
    }));
    const lasting = changes.filter(({ x, count }, at) => {
      const [before, next] = [changes[at - 1], changes[at + 1]];
      return !before || !next || next.x - x >= 2 || count >= Math.min(before.count, next.count);
    });
    return `M0 0${lasting.map(({ x, count }) => `H${x.toFixed(1)}V${-count * unit}`).join('')}V0`;
  }
</script>

<svg data-mark={mark} width="1" height="1">
  <pattern {id} width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width="7" height="7" fill="var(--ground)" />
    <rect class="all" width="3" height="7" />
  </pattern>
  <path class="all" d={pathOf(bars)} />
  {#if frozen.length > 0}<path d={pathOf(frozen)} fill="url(#{id})" />{/if}
</svg>
{#if widest && unit >= 16}
  <span style:left="{widest.left + widest.width / 2}px" style:bottom="{unit / 2}px">
    {fitting([`${widest.who} is frozen`, 'frozen'], widest.width)}
  </span>
{/if}

<style>
  svg {
    position: absolute;
    top: 100%;
    overflow: visible;
  }
  path {
    stroke: var(--mark);
    stroke-linejoin: round;
  }
  span {
    position: absolute;
    line-height: 14px;
    background: var(--ground);
    white-space: nowrap;
    translate: -50% 50%;
  }
  .all {
    fill: color-mix(in srgb, var(--mark) 30%, var(--ground));
  }
</style>
