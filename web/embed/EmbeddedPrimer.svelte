<!-- A primer, or one beat of it, in another site's page. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Stop } from '../../lessons/kit/element/lesson-figures.ts';
  import type { Primer } from '../../lessons/kit/source/open/primer.ts';
  import PrimerDeck from '../pages/lesson/figure/PrimerDeck.svelte';
  import { createAnswer } from '../player/answer.svelte.ts';
  import { BeatPlayer } from '../player/beat-player.svelte.ts';
  import type { BeatSource } from '../player/beat-source.ts';
  import BeatStage from '../player/BeatStage.svelte';
  import BeatChart from '../player/BeatChart.svelte';
  import Strip from '../player/Strip.svelte';
  import { handlePlayerKey } from '../player/keys.ts';
  import { openBeat } from '../player/open-beat.ts';
  import { openStatus } from '../player/open-status.ts';
  import Transport from '../player/Transport.svelte';
  import TransportButton from '../player/TransportButton.svelte';
  import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';
  import BeatCode from '../player/code/BeatCode.svelte';
  import Prose from '../player/Prose.svelte';
  import { keepRoom } from './keep-room.ts';

  interface Props {
    title: string;
    beats: PosterBeat[];
    first: BeatSource;
    primer: Primer;
    href: string | null;
    /** Replaces the first beat's text. */
    words: string | null;
    caption: string | null;
    onRest: (stop: Stop) => void;
  }
  const { title, beats, first, primer, href, words, caption, onRest }: Props = $props();
  let at = $state(0);
  const beat = $derived(beats[at]!);
  let player = $state.raw(untrack(() => play(first)));
  const { isAsking, isDone, isUnderWay } = $derived(player.status);
  let showsChart = $derived(!beat.foldsChart);
  const code = $derived(beat.snippet?.split('\n').map((text) => ({ text, isNew: false })) ?? beat.code);

  function play(source: BeatSource | Promise<BeatSource>): BeatPlayer {
    const opened = new BeatPlayer(openStatus(beat), beat.ask && createAnswer(beat.ask));
    void opened.load(source);
    return opened;
  }

  function go(by: 1 | -1): void {
    if (!beats[at + by]) return;
    at += by;
    player = play(openBeat(primer, beat));
  }

  $effect(() => {
    const frame = !player.isPlaying && player.frame;
    if (frame) untrack(() => onRest({ atMs: frame.atMs, text: beat.heading }));
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  class="frame primer"
  role="group"
  aria-label={title}
  tabindex="-1"
  onkeydown={(event) => handlePlayerKey(event, player)}
>
  <p aria-live="polite">
    {#if words !== null && at === 0}{words}{:else}<b>{beat.heading}</b> <Prose html={beat.html} />{/if}
  </p>
  <div class="goal">
    <div><PrimerDeck {player} /></div>
    {#if isAsking || isUnderWay || !isDone}
      <button type="button" data-show-me onclick={() => player.showMe()}>
        {#if isAsking}Not sure{:else if isUnderWay}{player.state === 'paused' ? 'Continue' : 'Skip'}{:else}Show me{/if}
      </button>
    {/if}
  </div>
  <figure
    data-clock={player.isPlaying ? 'running' : player.state}
    {@attach (figure) => keepRoom(figure, () => ({ leastPx: 400, extraPx: 0 }))}
  >
    <div class="stage"><BeatStage {player} /></div>
    {#if beat.chart && showsChart}
      <div class="support chart">
        {#if player.frame}<BeatChart frame={player.frame} chart={beat.chart} />{/if}
      </div>
    {/if}
    <div class="support">
      {#if player.frame}<Strip frame={player.frame.strip()!} onseek={(atMs) => player.seek(atMs)} sharesKeys />{/if}
    </div>
    <Transport {player}>
      {#if beat.chart}<TransportButton
          icon="machine"
          label="State machine"
          aria-pressed={showsChart}
          onclick={() => (showsChart = !showsChart)}
        />{/if}
    </Transport>
  </figure>
  <div class="ways">
    {#if beats.length > 1}
      <button type="button" aria-disabled={at === 0} onclick={() => go(-1)}>Back</button>
      <button type="button" aria-disabled={at === beats.length - 1} onclick={() => go(1)}>Next</button>
      <span>{at + 1} of {beats.length}</span>
    {/if}
    {#if code.length > 0}<button type="button" popovertarget="code">Code</button>{/if}
    {#if href !== null}<a {href} target="_top">Open the primer</a>{/if}
  </div>
  <div popover id="code"><BeatCode lines={code} /></div>
  {#if caption}<p class="caption">{caption}</p>{/if}
</div>

<style>
  .primer {
    --mono: ui-monospace, Menlo, Consolas, monospace;
    --gap: 6px;
    font-size: 16px;
    line-height: 1.35;
    outline: 0;
  }
  p {
    margin: 0;
  }
  b {
    display: block;
    font-size: 1.15em;
  }
  .goal {
    flex: none;
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    min-height: 64px;
    font-size: 0.94em;
  }
  /* The element's height is fixed, so the picture has the room that a question needs only for a while. */
  .goal :global([inert]) {
    display: none;
  }
  .goal > button {
    min-height: 40px;
    border: 0;
    padding: 0 0 0 8px;
    background: none;
    color: var(--soft);
    font: inherit;
    text-decoration: underline;
    text-decoration-color: var(--line);
    cursor: pointer;
  }
  .stage {
    flex: 8 1 206px;
    min-height: 0;
  }
  .support {
    position: relative;
    flex: 2 0 66px;
    min-height: 0;
  }
  .chart {
    flex-basis: 96px;
  }
  /* The stage comes first. */
  @container (height < 380px) {
    .chart + .support {
      display: none;
    }
  }
  figure > :global(.transport) {
    flex: none;
  }
  figure {
    container-type: size;
    display: flex;
    flex: auto;
    height: 540px;
    flex-direction: column;
    margin: 0;
    gap: 6px;
    min-height: var(--least-picture, 0);
  }
  /* The drawing is laid out for the site's font, whose letters are smaller than most. A label can't inherit this past a `font` rule. */
  figure,
  figure :global(text) {
    font-size-adjust: 0.47;
  }
  .caption,
  span {
    color: var(--soft);
    font-size: 15px;
  }
  .primer :global(.term) {
    all: unset;
    outline: revert;
    box-shadow: inset 0 -2px var(--line);
    cursor: pointer;
  }
  .primer :global([popover]) {
    max-width: min(440px, 100vw - 32px);
    max-height: 90vh;
    border: 1px solid var(--line);
    border-radius: 12px;
    padding: 10px;
    background: var(--wash);
    box-shadow: 0 8px 32px #0004;
    color: var(--ink);
  }
  /* No script redraws the picture for paper, so it keeps its layout, and shrinks as a whole. The tangent divides two lengths. */
  @media print {
    figure {
      width: var(--picture-width);
      scale: min(1, tan(atan2(100cqw, var(--picture-width))));
      transform-origin: 0 0;
    }
    .primer :global(:is(button:not(.term), input, .controls)) {
      visibility: hidden;
    }
  }
  @container (width < 520px) {
    .primer {
      font-size: 15px;
    }
    span {
      display: none;
    }
    .ways button {
      padding: 0 8px;
    }
  }
</style>
