<!-- The Black Friday game: the figure grows as the day goes by, and the player decides who gets in. -->
<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import type { KnobTurn } from '../../../core/simulator/scenario/decision.ts';
  import {
    game as card,
    incidents,
    formatMoves,
    movesAt,
    offeredAt,
    type GameSetting,
    settingsAfter,
    endMs,
  } from '../../../lessons/extras/gateway/rules.ts';
  import { dayFigure } from '../../../lessons/extras/gateway/day-figure.ts';
  import Figure from '../../figure/Figure.svelte';
  import { copyLink } from '../../storage/clipboard.ts';
  import { readStored } from '../../storage/storage.ts';
  import { currentCourse } from '../course/current-course.ts';
  import { frameClock } from '../../player/frame-clock.ts';
  import Counts from './Counts.svelte';
  import Dials from './Dials.svelte';
  import { createGame } from './game.svelte.ts';
  import Result from './Result.svelte';
  import RoundResult from './RoundResult.svelte';
  import Shop from './Shop.svelte';

  const game = createGame(location.hash.slice(1));
  /** The day keeps its pace on a slow device, since nothing in it has to be followed by eye. */
  const longestFrameMs = 1000;
  const course = currentCourse();
  const isNarrow = new MediaQuery('max-width: 700px');
  /** The figure grows by half a pixel at a time, or by a column with reduced motion. */
  const stepMs = $derived(prefersReducedMotion.current ? 10_000 : 500);
  /** A verdict is shown just before the next incident begins. */
  const restMs = $derived(game.nowMs - (game.ended ? 1 : 0));
  const nowMs = $derived(game.isGoing ? Math.floor(game.nowMs / stepMs) * stepMs : restMs);
  /** The shop's dots need every frame. */
  const shopMs = $derived(game.isGoing && !prefersReducedMotion.current ? game.nowMs : nowMs);
  const whole = $derived(dayFigure(game.tally, game.moves, nowMs));
  /** A phone has room for only the orders beside the shop, and for the waits too once the day is over. */
  const figure = $derived(isNarrow.current ? { ...whole, lanes: whole.lanes.slice(0, game.isOver ? 2 : 1) } : whole);
  const { incident } = $derived(game);
  /** On a player's first day, settings are unlocked one by one. Later, all are available from the start. */
  const offered = $derived(offeredAt(readStored('gateway') === null ? game.nowMs : endMs));
  const next = $derived.by(() => {
    if (game.isOver) return { text: game.isShared ? 'Open the shop' : 'Play again', press: game.again };
    if (game.ended) return { text: game.nowMs < endMs ? 'Next round' : 'See the day', press: game.go };
    if (game.isGoing) return { text: 'Pause', press: game.pause };
    return { text: game.nowMs === 0 ? 'Open the shop' : 'Go on', press: game.go };
  });
  /** The day whose link was copied last. */
  let copied = $state.raw<readonly KnobTurn[]>();

  let mainButton: HTMLElement;

  $effect(() => {
    history.replaceState(null, '', game.isOver ? `#${formatMoves(game.moves)}` : location.pathname + location.search);
  });

  function pressKey(event: KeyboardEvent): void {
    if (event.key !== ' ' || event.target instanceof HTMLButtonElement || game.isOver) return;
    event.preventDefault();
    next.press();
  }

  function takeAdvice(): void {
    for (const { knob, value } of incident ? movesAt(incident, 'advice') : []) game.set(knob as GameSetting, value);
    game.go();
  }

  /** The pressed button goes away. */
  function retry(): void {
    game.retry();
    mainButton.focus();
  }

  async function share(): Promise<void> {
    if (await copyLink(location.href)) copied = game.moves;
  }
</script>

<svelte:window onkeydown={pressKey} />

<div
  class="game"
  class:closed={game.nowMs === 0 && !game.isGoing}
  {@attach (element) => (game.isGoing ? frameClock(element, game.tick, longestFrameMs) : undefined)}
>
  <section
    class="day"
    class:unknown={game.failure || (game.isOver && game.isLoading)}
    aria-label="The day"
    aria-busy={game.isLoading}
  >
    <Counts tally={game.tally} {nowMs} />
    {#if !game.isOver}<Shop tally={game.tally} settings={settingsAfter(game.moves)} nowMs={shopMs} />{/if}
    <div class="timeline"><Figure title="Black Friday" {figure} {nowMs} showsNow={!isNarrow.current} /></div>
  </section>
  <section class="words" class:over={game.isOver || game.ended} aria-live="polite">
    {#if game.failure}
      <h1>{card.question}</h1>
      <p role="alert">The simulation failed: {game.failure}.</p>
    {:else if game.isOver && !game.isLoading}
      <Result tally={game.tally} moves={game.moves} isShared={game.isShared} />
    {:else if game.isOver}
      <h1>Can you beat this day?</h1>
      <p>Running it again, to see how many were served …</p>
    {:else if game.ended}
      <RoundResult tally={game.tally} incident={game.ended} />
    {:else if incident}
      <h1>{incident.title}</h1>
      <p>{incident.what}</p>
      <p class="advice">
        Your colleague has read {incident === incidents[0] ? 'an' : 'another'} article: “{incident.advice.text}”
      </p>
    {:else}
      <h1>{card.question}</h1>
      <p>
        Each order waits for your AI model, which answers 10 a second. After 10&nbsp;s, people leave. You decide how
        long the line may get.
      </p>
    {/if}
  </section>
  {#if !game.isOver && !game.ended}<Dials values={settingsAfter(game.moves)} {offered} onset={game.set} />{/if}
  <p class="buttons row wrap">
    <button type="button" class="strong" onclick={next.press} bind:this={mainButton}>{next.text}</button>
    {#if game.isOver}
      <button type="button" class="quiet" onclick={share}>
        <span aria-live="polite">{copied === game.moves ? 'Link copied' : 'Copy a link to this day'}</span>
      </button>
      {#if course}<a class="quiet link" href={course.href}>Back to {course.label}</a>{/if}
    {:else if game.ended}
      <button type="button" class="quiet" onclick={retry}>Try this round again</button>
    {:else if incident}
      <button type="button" class="quiet" onclick={takeAdvice}>Do as your colleague says</button>
    {/if}
  </p>
</div>

<style>
  .game {
    display: grid;
    grid-template: 300px auto 1fr / 400px 1fr;
    gap: 0 48px;
    height: calc(100dvh - 56px);
    min-height: 580px;
    padding-bottom: 24px;
  }
  .day {
    display: flex;
    flex-direction: column;
    grid-row: 1 / 4;
    grid-column: 2;
    min-width: 0;
    min-height: 0;
  }
  .timeline {
    flex: 1;
    min-height: 0;
  }
  .unknown :global(ul) {
    visibility: hidden;
  }
  .words {
    padding-top: 16px;
  }
  .over {
    grid-row: 1 / 3;
  }
  .words > :global(* + *) {
    margin-top: 12px;
  }
  .words :global(h1) {
    font-size: 40px;
  }
  .advice {
    padding-left: 14px;
    border-left: 3px solid var(--line);
  }
  .buttons {
    gap: 0 20px;
    align-self: start;
    padding-top: 12px;
  }
  @media (max-width: 700px) {
    .game {
      grid-template: minmax(170px, 1fr) 142px auto auto / 1fr;
      padding-bottom: 8px;
    }
    .day {
      grid-row: 1;
      grid-column: 1;
    }
    .over {
      grid-row: 2 / 4;
    }
    /* There is nothing to draw until the shop opens, so the question takes the figure's place. */
    .closed .day {
      height: 0;
      overflow: hidden;
    }
    .closed .words {
      grid-area: 1 / 1 / 3;
      align-self: center;
      font-size: 18px;
    }
    .closed .words h1 {
      padding-bottom: 10px;
      font-size: 31px;
    }
    .words {
      padding-top: 6px;
      font-size: 15px;
      line-height: 1.35;
    }
    .words > :global(* + *) {
      margin-top: 5px;
    }
    .words :global(h1) {
      font-size: 22px;
    }
    .buttons {
      gap: 0 14px;
      padding-top: 4px;
    }
    .buttons .strong {
      min-width: 124px;
      height: 44px;
      padding: 0 16px;
    }
    .buttons .quiet {
      font-size: 15px;
    }
  }
</style>
