<!-- A dot for each of the reader's tries, and the curve that they lie on. -->
<script lang="ts">
  import { amountOf } from '../../../lessons/kit/story/amount-of.ts';
  import { curveOf, type PlotDot } from './dots.svelte.ts';
  import type { PlotView } from './tries.svelte.ts';

  const { plot }: { plot: PlotView } = $props();
  const { label, axis, dots, before, value, hasCurve } = $derived(plot);
  const all = $derived([...dots, ...before]);
  const amounts = $derived(all.flatMap(({ measure }) => measure.amount ?? []));
  const [least, most] = $derived([Math.min(0, ...amounts), Math.max(0, ...amounts)]);
  const unit = $derived(all.find(({ measure }) => measure.unit !== '')?.measure.unit ?? '');
  const hasNever = $derived(amounts.length < all.length);
  /** “Never” gets a row of its own, above the amounts. */
  const top = $derived(hasNever ? 35 : 0);
  const [first, last] = $derived([axis.values[0]!, axis.values.at(-1)!]);

  /** Both in percent. */
  const x = (dot: PlotDot): number => (100 * (dot.value - first)) / (last - first);
  const y = ({ measure: { amount } }: PlotDot): number => (amount === null ? 0 : yOf(amount));
  const yOf = (amount: number): number => 100 - ((100 - top) * (amount - least)) / (most - least || 1);
  const pointsOf = (line: readonly PlotDot[]) =>
    curveOf(line)
      .map((dot) => `${x(dot)},${y(dot)}`)
      .join(' ');
  const amountIn = ({ measure: { amount } }: PlotDot) => (amount === null ? 'never' : amountOf(amount, unit));
  const told = $derived(
    dots.filter(({ isOwn }) => isOwn ?? hasCurve).map((dot) => `${amountOf(dot.value, axis.unit)}: ${amountIn(dot)}`),
  );
</script>

<figure>
  <figcaption>
    <b>{label}</b>
    {#if before.length > 0}<span><i></i>without a fix</span>{:else if !hasCurve}<span>a dot for each run</span>{/if}
  </figcaption>
  <div class="amounts" aria-hidden="true">
    {#if hasNever}<span style:--y="0%">never</span>{/if}
    {#if most > 0}<span style:--y="{top}%">{amountOf(most, unit)}</span>{/if}
    <span style:--y="100%">{least < 0 ? amountOf(least, unit) : 0}</span>
  </div>
  <div class="area" role="img" aria-label="{axis.label}. {told.join('; ') || 'No tries yet.'}">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      {#if least < 0}<polyline class="zero" points="0,{yOf(0)} 100,{yOf(0)}" />{/if}
      <polyline class="before" points={pointsOf(before)} />
      {#if hasCurve}<polyline points={pointsOf(dots)} />{/if}
    </svg>
    {#each dots.filter(({ isOwn }) => isOwn ?? hasCurve) as dot (dot.value)}
      <span
        class="dot"
        class:own={dot.isOwn}
        class:now={dot.value === value}
        data-grade={dot.grade}
        style:left="{x(dot)}%"
        style:top="{y(dot)}%"
      ></span>
    {/each}
  </div>
  <p aria-hidden="true">
    <span>{amountOf(first, axis.unit === 'ms' ? 'ms' : '')}</span>
    <span>{axis.label}</span>
    <span>{amountOf(last, axis.unit === 'ms' ? 'ms' : '')}</span>
  </p>
</figure>

<style>
  figure {
    display: grid;
    flex: 0 1 11.5rem;
    grid-template: 'title title' auto 'amounts area' minmax(44px, 1fr) '. values' auto / auto minmax(0, 1fr);
    gap: 0.5em 1.1em;
    min-height: 0;
    color: var(--soft);
    font: max(13px, 0.7rem) / 1.15 var(--sans);
  }
  figcaption,
  p {
    display: flex;
    justify-content: space-between;
    gap: 1em;
  }
  figcaption {
    grid-area: title;
    margin-bottom: 0.3em;
  }
  figcaption span,
  p span:not(:nth-child(2)) {
    flex: none;
  }
  b {
    color: var(--ink);
    font-size: 1.07em;
  }
  i {
    display: inline-block;
    width: 1.4em;
    margin-right: 0.3em;
    border-top: 2px dashed var(--done);
    vertical-align: middle;
  }
  p {
    grid-area: values;
    text-align: center;
  }
  /* All in one cell, so that the column is as wide as the widest. */
  .amounts {
    display: grid;
    grid-area: amounts;
    min-width: 2.6em;
    text-align: right;
  }
  .amounts span {
    position: relative;
    top: var(--y);
    grid-area: 1 / 1;
    margin-top: -0.6em;
    height: 0;
  }
  .area {
    position: relative;
    grid-area: area;
    margin-right: 8px;
    border: solid var(--line);
    border-width: 0 0 1px 1px;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  polyline {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .zero {
    stroke: var(--line);
    stroke-width: 1;
  }
  .before {
    stroke: var(--done);
    stroke-dasharray: 5 4;
  }
  .dot {
    position: absolute;
    width: 0.45em;
    aspect-ratio: 1;
    border-radius: 50%;
    background: var(--holds);
    translate: -50% -50%;
  }
  .own {
    width: 0.75em;
  }
  .now {
    z-index: 1;
    box-shadow:
      0 0 0 2px var(--ground),
      0 0 0 4px var(--ink);
  }
  [data-grade='late'] {
    background: var(--waits);
  }
  [data-grade='harm'] {
    border-radius: 1px;
    background: var(--violated);
    rotate: 45deg;
  }
  @media (max-width: 900px) {
    figure {
      flex: none;
      height: 96px;
    }
  }
</style>
