<!-- Every try, by the number that the reader chose. Dragging leaves a trail, and letting go leaves a dot to come back to. -->
<script lang="ts">
  import { minIndex } from 'd3-array';
  import { scaleLinear } from 'd3-scale';
  import type { TriesStatus, TryDot } from './beat-source.ts';

  const { tries, onchoose }: { tries: TriesStatus; onchoose: (index: number) => void } = $props();
  const { dots, plot, unit } = $derived(tries);
  const mostRows = 5;
  const rowHeight = 28;
  const plotHeight = 112;
  const highest = $derived(Math.max(1, ...dots.map(({ level }) => level)));
  const rows = $derived(tries.rows.length > mostRows ? [''] : tries.rows);
  const names = $derived(plot ? [`${highest} ${plot}`, 'none'] : rows);
  const height = $derived(plot ? plotHeight : rows.length * rowHeight);
  const percentOf = $derived(scaleLinear([tries.min, tries.max], [0, 100]).clamp(true));
  const levelScale = $derived(scaleLinear([0, highest], [height - rowHeight / 2, rowHeight / 2]));
  const yOf = ({ row, level }: TryDot): number =>
    plot ? levelScale(level) : (Math.min(row, rows.length - 1) + 0.5) * rowHeight;

  /** Dots may overlap, so a press takes the nearest. */
  function chooseNearest({ clientX, clientY, currentTarget }: MouseEvent & { currentTarget: Element }): void {
    const { left, top, width } = currentTarget.getBoundingClientRect();
    onchoose(
      minIndex(dots, (dot) =>
        Math.hypot(left + (percentOf(dot.value) * width) / 100 - clientX, top + yOf(dot) - clientY),
      ),
    );
  }
</script>

<div class="tries">
  <label>
    <b>Your tries</b>
    <select
      value={dots.findIndex(({ isCurrent }) => isCurrent)}
      onchange={({ currentTarget }) => onchoose(Number(currentTarget.value))}
    >
      <option value={-1} disabled hidden>Press one to see it again</option>
      {#each dots as { label, isTrail, isCurrent }, index (index)}
        {#if !isTrail || isCurrent}<option value={index}>{label}</option>{/if}
      {/each}
    </select>
  </label>
  <div class="names" aria-hidden="true" style:line-height="{rowHeight}px">
    {#each names as name (name)}<span>{name}</span>{/each}
  </div>
  <div
    class="plot"
    aria-hidden="true"
    style:height="{height}px"
    style:background-size="100% {rowHeight}px"
    onclick={chooseNearest}
  >
    {#each dots as dot, index (index)}
      <i
        class:trail={dot.isTrail}
        class:current={dot.isCurrent}
        data-mark={dot.mark}
        title={dot.label}
        style:left="{percentOf(dot.value)}%"
        style:top="{yOf(dot)}px"
      ></i>
    {/each}
  </div>
  <div class="ticks" aria-hidden="true">
    {#each percentOf.ticks(3) as tick (tick)}
      <span style:left="{percentOf(tick)}%">{unit === 'ms' ? `${tick / 1000} s` : tick}</span>
    {/each}
  </div>
</div>

<style>
  .tries {
    display: grid;
    grid-template-columns: fit-content(48%) minmax(0, 1fr);
    column-gap: 16px;
    border: 1px solid var(--hair);
    border-radius: 10px;
    padding: 0 22px 6px 14px;
    background: var(--panel);
    color: var(--soft);
    font: 14px/1.3 var(--sans);
    white-space: nowrap;
  }
  label {
    display: flex;
    grid-column: span 2;
    align-items: center;
    gap: 8px;
    margin-right: -12px;
    contain: inline-size;
  }
  b {
    color: var(--ink);
  }
  select {
    flex: 1;
    min-width: 0;
    height: 40px;
    border: 0;
    background: var(--panel);
    color: inherit;
    font: inherit;
    text-overflow: ellipsis;
    cursor: pointer;
  }
  .names {
    display: grid;
    align-content: space-between;
  }
  .names span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .plot {
    position: relative;
    background-image: linear-gradient(transparent 48%, var(--hair) 0 52%, transparent 0);
    cursor: pointer;
  }
  i {
    position: absolute;
    z-index: 1;
    width: 11px;
    height: 11px;
    translate: -50% -50%;
    border-radius: 50%;
    background: var(--mark);
    box-shadow: 0 0 0 1.5px var(--panel);
  }
  [data-mark='waits'] {
    border-radius: 2px;
  }
  [data-mark='harm'] {
    border-radius: 2px;
    rotate: 45deg;
  }
  .trail:not(.current) {
    z-index: 0;
    opacity: 0.6;
    scale: 0.5;
    box-shadow: none;
  }
  .current {
    z-index: 2;
    outline: 1.5px solid var(--ink);
    outline-offset: 2px;
  }
  .ticks {
    position: relative;
    grid-column: 2;
    height: 18px;
    font-size: 13px;
  }
  .ticks span {
    position: absolute;
    translate: -50%;
  }
</style>
