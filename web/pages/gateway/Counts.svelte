<!-- The outcomes of all orders so far, which also serve as the figure's legend. -->
<script lang="ts">
  import { formatCount } from '../../../core/text/count.ts';
  import { chargedAgainCosts, type Tally } from '../../../lessons/extras/gateway/tally.ts';

  const { tally, nowMs }: { tally: Tally; nowMs: number } = $props();
  const { came, ended, twice } = $derived(until(nowMs));
  const countOf = (fate: string) => formatCount(ended.filter((order) => order.fate === fate).length);

  /** The tally grows in place, so the clock has to be read even while its lists are empty. */
  function until(untilMs: number) {
    return {
      came: tally.orders.filter(({ cameMs }) => cameMs <= untilMs),
      ended: tally.orders.filter(({ endedMs }) => endedMs <= untilMs),
      twice: tally.chargedAgainMs.filter((atMs) => atMs <= untilMs).length,
    };
  }
</script>

<ul>
  <li class="served"><b>{countOf('served')}</b> served today</li>
  <li class="waiting"><b>{came.length - ended.length}</b> waiting</li>
  <li class="lost"><b>{countOf('lost')}</b> gave up</li>
  <li class="away"><b>{countOf('turned away')}</b> turned away</li>
  {#if twice > 0}<li class="lost twice"><b>{twice}</b> charged twice, −{chargedAgainCosts} each</li>{/if}
</ul>

<style>
  ul {
    display: grid;
    /* Nothing moves when a number grows. */
    grid-template-columns: 176px 108px 122px 152px auto;
    align-items: baseline;
    /* On a phone, this reserves room for a second line. */
    min-height: 40px;
    color: var(--soft);
    font: 15px/1.3 var(--sans);
    font-variant-numeric: tabular-nums;
  }
  li::before {
    display: inline-block;
    width: 10px;
    height: 10px;
    margin-right: 6px;
    border-radius: 2px;
    background: var(--colour);
    content: '';
  }
  b {
    color: var(--ink);
  }
  .served {
    --colour: var(--holds);
  }
  .served b {
    font-size: 26px;
  }
  .waiting {
    --colour: var(--waits);
  }
  .lost {
    --colour: var(--violated);
  }
  .away {
    --colour: var(--done);
  }
  @media (max-width: 700px) {
    ul {
      grid-template-columns: 132px 94px auto;
      align-content: start;
      font-size: 13px;
    }
    .twice {
      grid-column: 2 / 4;
    }
    li::before {
      width: 8px;
      height: 8px;
      margin-right: 4px;
    }
    .served b {
      font-size: 17px;
    }
  }
</style>
