<!-- The stage with the transport, the step's sentence and the strip. It fills its parent. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
  import { hasChart } from '../../core/pictures/stage/has-chart.ts';
  import { stageLooks } from '../../core/pictures/stage/paint/looks.ts';
  import { cardInFocus } from '../../core/pictures/stage/paint/picture.ts';
  import { hasHappened } from '../../core/pictures/stage/track.ts';
  import { finishedStrip } from '../../core/pictures/strip/finished-strip.ts';
  import { compactHeight } from '../../core/pictures/strip/plan-strip.ts';
  import type { Cursor } from './cursor.svelte.ts';
  import { handlePlayerKey } from '../player/keys.ts';
  import Strip from '../player/Strip.svelte';
  import Transport from '../player/Transport.svelte';
  import FlipIcon from '../stage/FlipIcon.svelte';
  import Stage, { type StageProps } from '../stage/Stage.svelte';

  interface Props extends Omit<StageProps, 'position' | 'isFolded'> {
    cursor: Cursor;
    /** The timeline. Without it there is no strip. */
    figure?: Timeline | undefined;
    /** Takes the place of the stage: another view of the same steps. */
    picture?: Snippet | undefined;
    /** More controls, at the end of the row. */
    children?: Snippet;
  }
  let { cursor, figure, picture, children, flipped = $bindable(), ...view }: Props = $props();
  const { stage } = $derived(view);
  const { position, lastStep, player, movingMs } = $derived(cursor);
  const step = $derived(stage.steps[position.step]!);
  let stageView = $state<{ showsChart: () => boolean }>();
  /** The reader has put the chart away. */
  let isDismissed = $state(false);
  const showsChart = $derived(stageView?.showsChart() ?? false);
  const firstWithMachine = $derived(stage.boxes.find(({ id, tier }) => tier === 'client' && hasChart(stage, id))?.id);
  const strip = $derived(figure && { ...finishedStrip(figure), stepsMs: stage.steps.map(({ atMs }) => atMs) });

  function flip(): void {
    const blamed = stage.boxes.find((box) => box.kind === 'card' && hasHappened(box.listing.blame?.from, step));
    const cards = [blamed?.id, cardInFocus(stage, position.step), firstWithMachine];
    isDismissed = showsChart;
    flipped = isDismissed ? undefined : cards.find((id) => hasChart(stage, id));
  }

  /** Keys pressed in here don't reach the page, which may use them for something else. */
  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Escape' && flipped !== undefined && !(event.target as Element).closest('dialog'))
      flipped = undefined;
    else if (!handlePlayerKey(event, player)) return;
    event.stopPropagation();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  class="player stack"
  role="group"
  aria-label="The run, step by step"
  data-step={position.step}
  data-at-ms={cursor.atMs}
  {onkeydown}
  {@attach player.clock}
>
  <svelte:element this={'style'}>{stageLooks}</svelte:element>
  {#if picture}{@render picture()}{:else}<Stage
      {...view}
      {position}
      isFolded={isDismissed}
      bind:flipped
      bind:this={stageView}
    />{/if}
  <div class="bar no-print">
    <div class="row steps">
      <Transport {player} isBare stepLabels={['Previous step', 'Next step']} />
    </div>
    <div class="sentence" class:harm={step.isHarm}>
      <p aria-live={cursor.isAnnounced ? 'polite' : 'off'}>
        <span class="count">{position.step + 1} of {lastStep + 1}</span>
        {step.text}
      </p>
    </div>
    <div class="row more">
      {#if !picture && (showsChart || firstWithMachine !== undefined)}
        <button type="button" class="flip" aria-pressed={showsChart} onclick={flip}>
          <span><FlipIcon /> State machine</span>
        </button>
      {/if}
      {@render children?.()}
    </div>
  </div>
  {#if strip}
    <div class="timeline" style:height="{compactHeight(strip)}px">
      <Strip frame={{ strip: { ...strip, seenMs: movingMs }, nowMs: movingMs }} onseek={cursor.seek} sharesKeys />
    </div>
  {/if}
</div>

<style>
  .player {
    container: player / size;
    flex: 1;
    width: 100%;
    height: 100%;
  }
  .bar {
    display: grid;
    flex: none;
    grid-template: 'steps sentence more' minmax(52px, auto) / auto minmax(0, 1fr) auto;
    gap: 0 12px;
    align-items: center;
    margin-top: 6px;
  }
  .steps {
    grid-area: steps;
  }
  .more {
    grid-area: more;
    gap: 14px;
  }
  .sentence {
    grid-area: sentence;
    font: 500 16px/1.25 var(--sans);
  }
  .sentence p {
    margin: 0;
  }
  .harm {
    color: var(--violated-ink);
  }
  .count {
    margin-right: 4px;
    color: var(--soft);
    font-size: 14px;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .bar button {
    min-height: 40px;
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
  }
  .flip span {
    display: flex;
    gap: 5px;
    align-items: center;
    border: 1px solid var(--line);
    border-radius: 8px;
    padding: 0.45em 0.6em;
    color: var(--ink);
    font: 15px/1 var(--sans);
    white-space: nowrap;
  }
  .flip:is(:hover, [aria-pressed='true']) span {
    border-color: var(--ink);
    background: var(--wash);
  }
  .timeline {
    flex: none;
  }
  @container player (max-width: 520px) {
    .bar {
      grid-template: 'sentence sentence' minmax(54px, auto) 'steps more' 40px / auto 1fr;
      margin-top: 0;
    }
    .more {
      justify-self: end;
    }
    .flip span {
      font-size: 13px;
    }
    .sentence {
      font-size: 15px;
      line-height: 1.2;
    }
  }
  /* The stage needs the room more than the strip does. */
  @container player (max-height: 500px) {
    .timeline {
      display: none;
    }
  }
  @container player (min-width: 1000px) {
    .sentence {
      font-size: 20px;
    }
    .flip span,
    .count {
      font-size: 17px;
    }
  }
</style>
