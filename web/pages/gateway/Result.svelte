<!-- The day's score, the costliest incident, and the scores of other strategies. -->
<script lang="ts">
  import type { KnobTurn } from '../../../core/simulator/scenario/decision.ts';
  import { formatCount } from '../../../core/text/count.ts';
  import { movesOf } from '../../../lessons/extras/gateway/rules.ts';
  import { dayFigure } from '../../../lessons/extras/gateway/day-figure.ts';
  import { scoreOf, type Tally, worstOf } from '../../../lessons/extras/gateway/tally.ts';
  import Figure from '../../figure/Figure.svelte';
  import { bestScore, ourDay, saveIfBest, runDay } from './days.ts';

  interface Props {
    tally: Tally;
    moves: readonly KnobTurn[];
    /** The day came from a link, and the reader may not have played yet. */
    isShared: boolean;
  }
  const { tally, moves, isShared }: Props = $props();
  const score = $derived(scoreOf(tally));
  const before = bestScore();

  $effect(() => {
    if (isShared) return;
    // Another day may have started by the time the best one has been run again.
    const day = [score, moves] as const;
    // A failure is shown below, and leaves the stored best day as it is.
    before.then((best) => saveIfBest(...day, best)).catch(() => undefined);
  });

  const ordersOf = (day: Tally) => ({ ...dayFigure(day, []), lanes: dayFigure(day, []).lanes.slice(0, 1) });
</script>

<h1>{formatCount(score)} of {formatCount(tally.orders.length)}.{isShared ? ' Can you beat that?' : ''}</h1>
{#if isShared}
  <p>
    Somebody ran the shop for a day, and this is how many they served. Each order waits for an AI model, and after
    10&nbsp;s people leave.
  </p>
{/if}
{#await Promise.all([ourDay(), runDay(movesOf('advice')), before]) then [ours, advised, bestBefore]}
  {@const worst = worstOf(tally, ours)}
  {#if !isShared}
    <p>
      {#if worst}
        What hurt most: <b>{worst.incident.title}</b> You could have served {formatCount(worst.missed)} more. {worst
          .incident.remedy.text}
      {:else}
        We couldn’t have done it better.
      {/if}
    </p>
    {#if worst}
      {@const { id, question } = worst.incident.lesson}
      <p>The lesson: <a class="link" href="./{id}.html">{question}</a></p>
    {/if}
    <p>
      Say no early, and the rest get an answer. <a class="link spare" href="./write-design.html">
        Now try your own system.
      </a>
    </p>
  {/if}
  {#if bestBefore > 0}<p class="small">Your best day before: {formatCount(bestBefore)}</p>{/if}
  <p class="small">With our settings: {formatCount(scoreOf(ours))} served.</p>
  <figure>
    <figcaption class="small">Your colleague’s day: {formatCount(scoreOf(advised))} served.</figcaption>
    <div><Figure title="The day as your colleague would have it" figure={ordersOf(advised)} isCard /></div>
  </figure>
{:catch error}
  <p role="alert">The comparison with other days failed: {error.message}.</p>
{/await}

<style>
  .small {
    color: var(--soft);
    font: 15px/1.3 var(--sans);
  }
  div {
    height: 72px;
  }
  @media (max-width: 700px) {
    /* The result must fit a phone without scrolling. */
    .spare {
      display: none;
    }
    div {
      height: 44px;
    }
  }
</style>
