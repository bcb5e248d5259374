<!-- A beat's picture, with its clock and timeline. The previous picture stays until the next take has arrived. -->
<script lang="ts">
  import { hasChart } from '../../../core/frame/stage/has-chart.ts';
  import { stageLooks } from '../../../core/frame/stage/looks.ts';
  import { frameClock } from '../../player/frame-clock.ts';
  import type { StageProps } from '../../stage/Stage.svelte';
  import type { BeatPlayer } from './beat-player.svelte.ts';
  import Prose from '../../player/Prose.svelte';
  import StepButtons from './StepButtons.svelte';

  interface Props {
    player: BeatPlayer;
    canPress: boolean;
    /** The prerendered stage. */
    poster: string | undefined;
    later: typeof import('./later-beats.ts') | undefined;
  }
  const { player, canPress, poster, later }: Props = $props();
  let previous: BeatPlayer | undefined;
  const shown = $derived.by(() => (previous = player.playback ? player : (previous ?? player)));
  const { beat, playback } = $derived(shown);
  const take = $derived(playback?.take);
  const cards = $derived(take?.stage.boxes.filter(({ tier }) => tier === 'code').map(({ id }) => id) ?? []);
  const charted = $derived([beat.open, ...cards].find((id) => take && hasChart(take.stage, id)));
  let flipped = $state<string>();
  const isGuided = $derived(playback && !playback.isManual && (playback.isPlaying || !playback.isFinished));
  const hasCaption = $derived(playback?.isManual || (beat.number !== 0 && !playback?.isAtStop));
  /** A chart may give the prediction away. */
  const canFlip = $derived(beat.number !== 0 && beat.kind !== 'ask');
  const optionAt = (id: string) => {
    const [only, another] = player.beat.script.options.filter(({ box }) => box === id);
    return canPress && !another && (player.isWaiting || player.isHolding) ? only : undefined;
  };
  const boxAction: StageProps['boxAction'] = {
    label: ({ id, name }) => optionAt(id) && `Act on ${name}`,
    press: ({ id }) => player.press(optionAt(id)!),
  };

  $effect(() => {
    void beat;
    flipped = undefined;
  });

  function run(element: Element): (() => void) | undefined {
    const own = player.playback;
    return later && own?.isPlaying ? frameClock(element, (elapsedMs) => own.tick(elapsedMs)) : undefined;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.defaultPrevented || event.altKey || !['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
    event.preventDefault();
    playback?.step(event.key === 'ArrowLeft' ? -1 : 1);
  }
</script>

<div
  class="figure stack"
  data-variant={take?.variant}
  data-at-ms={playback && Math.round(playback.atMs)}
  aria-busy={!player.failure && (!later || player.isLoading || player.playback?.isPlaying !== false)}
  {@attach run}
>
  <svelte:element this={'style'}>{stageLooks}</svelte:element>
  {#if poster && (!playback || !later)}
    <div class="poster"><Prose html={poster} /></div>
  {:else if !playback || !take || !later}
    {#if !player.failure}<p class="muted">Starting the run…</p>{/if}
  {:else if beat.tree && playback.cursorMs === playback.endMs}
    <Prose html={beat.tree} />
  {:else}
    <later.Stage
      stage={take.stage}
      position={playback.pacing.positionAt(playback.cursorMs)}
      ghost={take.ghost?.stage}
      code={beat.show === 'code' || beat.show === 'chart' || flipped !== undefined}
      look={isGuided ? take.stops[playback.segment]?.look : undefined}
      open={playback.isManual ? undefined : beat.open}
      isFolded={beat.show !== 'chart'}
      boxAction={canFlip && !player.isWaiting && !player.isHolding ? undefined : boxAction}
      bind:flipped
    />
  {/if}
</div>
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="clock row" role="group" aria-label="The run, step by step" {onkeydown}>
  <StepButtons {playback} />
</div>
<div class="caption row">
  <p aria-live={playback?.isManual ? 'polite' : 'off'}>
    {hasCaption ? playback?.pacing.captionAt(playback.cursorMs) : ''}
  </p>
  {#if canFlip && charted !== undefined && (beat.show === 'code' || flipped !== undefined)}
    <button
      type="button"
      class="quiet compact link"
      aria-pressed={flipped !== undefined}
      onclick={() => (flipped = flipped === undefined ? charted : undefined)}
    >
      State machine
    </button>
  {/if}
</div>
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="timeline stack" class:large={beat.show === 'timeline'} {onkeydown}>
  {#if later && playback && take && beat.number !== 0}
    {#if beat.show === 'timeline'}
      <later.Figure figure={take.figure} title="The run so far" nowMs={playback.atMs} showsNow />
    {:else}
      <later.StoryStrip
        figure={take.figure}
        ghost={take.ghost?.figure}
        nowMs={playback.atMs}
        onseek={(atMs) => playback.seek(atMs)}
      />
    {/if}
  {/if}
</div>

<style>
  .figure {
    position: relative;
    grid-area: figure;
    min-width: 0;
  }
  .poster :global(svg) {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  @media (min-width: 601px) {
    .poster :global(.small) {
      display: none;
    }
  }
  @media (max-width: 600px) {
    .poster :global(.wide) {
      display: none;
    }
  }
  .muted {
    margin: auto;
  }
  .clock {
    grid-area: clock;
    height: 44px;
    margin-left: -12px;
  }
  .caption {
    grid-area: caption;
    justify-content: space-between;
    gap: 16px;
    height: 32px;
    color: var(--soft);
    font: 15px/1.05 var(--sans);
  }
  .link {
    height: 32px;
  }
  .timeline {
    grid-area: timeline;
    min-width: 0;
  }
  .large {
    height: 34dvh;
  }
  @media (max-width: 900px) {
    .clock {
      margin: 0 -12px 0 8px;
    }
    .caption {
      display: none;
    }
    .large {
      height: 28dvh;
    }
  }
  @media (max-width: 900px) and (max-height: 720px) {
    .timeline:not(.large) {
      display: none;
    }
  }
</style>
