<!-- One figure of a primer: a system that keeps running, with its controls, its goals, its code and its state machine. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { PosterBeat } from '../../../../lessons/kit/source/open/poster-beat.ts';
  import BeatChart from '../../../player/BeatChart.svelte';
  import BeatStage from '../../../player/BeatStage.svelte';
  import BeatCode from '../../../player/code/BeatCode.svelte';
  import Controls from '../../../player/Controls.svelte';
  import Strip from '../../../player/Strip.svelte';
  import Unit from '../Unit.svelte';
  import { handleFigureKey } from './figure-keys.ts';
  import Playback from './Playback.svelte';
  import { PrimerGuide } from './primer-guide.svelte.ts';
  import PrimerWords from './PrimerWords.svelte';
  import { reportsRest } from './reports-rest.ts';

  const props: { primer: string; beat: PosterBeat } = $props();
  const { primer, beat } = untrack(() => props);
  const guide = new PrimerGuide(primer, beat);
  const { player } = guide;
  const { status, frame } = $derived(player);
  const { chart, code } = beat;

  /** With less width than this, the words and the code stand under the picture. */
  const leastWidthBeside = 900;
  let width = $state(0);
  const isWide = $derived(width >= leastWidthBeside);
  /** Otherwise the state machine takes the place of the timeline. */
  const isChartBeside = $derived(isWide && chart !== undefined);
  let asked = $state<boolean>();
  const isMachineOpen = $derived(asked ?? (isChartBeside && !beat.foldsChart));
  let listing = $state<HTMLElement>();
  let listingHeight = $state(0);

  // Where the screen has no room for all of the code, the new lines stay in view.
  $effect(() => {
    const added = [...(listing?.querySelectorAll('[data-sign]') ?? [])].map((line) => line.getBoundingClientRect());
    if (!listing || added.length === 0) return;
    const top = Math.min(added[0]!.top, added.at(-1)!.bottom - listingHeight);
    listing.scrollTop += top - listing.getBoundingClientRect().top;
  });
</script>

{#snippet machine()}
  {#if frame && chart}<BeatChart {frame} {chart} />
  {:else if frame}
    {#await import('./MachinePanel.svelte') then { default: MachinePanel }}
      <div class="any-machine"><MachinePanel {frame} open={undefined} /></div>
    {:catch}
      <p role="alert">The state machine didn’t load. Check your connection, and reload the page.</p>
    {/await}
  {/if}
{/snippet}

<Unit id={beat.id} task={beat.heading} experiment={guide} canShow={!status.isDone}>
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div
    class="figure"
    class:wide-figure={isWide}
    tabindex="-1"
    data-player={player.state}
    data-at-ms={frame && !player.isPlaying ? Math.round(frame.atMs) : undefined}
    bind:clientWidth={width}
    onkeydown={(event) => handleFigureKey(event, player)}
    {@attach reportsRest}
  >
    <div class="controls"><Controls {player} /></div>
    <div class="view"><BeatStage {player} isBare /></div>
    <div class="support" class:tall={isMachineOpen && !chart}>
      {#if isMachineOpen && !isChartBeside}{@render machine()}
      {:else if frame}<Strip frame={frame.strip()!} onseek={(atMs) => player.seek(atMs)} />{/if}
    </div>
    <Playback {player} isLive showsMachine={isMachineOpen} onmachine={() => (asked = !isMachineOpen)} />
    <div class="side">
      <PrimerWords {beat} {player} isBrief={!isWide} />
      {#if code.length > 0}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div
          class="code"
          role="group"
          aria-label="Listing"
          tabindex={isWide ? undefined : 0}
          bind:this={listing}
          bind:clientHeight={listingHeight}
        >
          <!-- Under the picture, the listing gives way to a long verdict, so a button in it would move. -->
          <BeatCode lines={code} pointers={status.pointers} isFolding={isWide} />
        </div>
      {/if}
      {#if isChartBeside && isMachineOpen}<div class="chart" class:withheld={status.isAsking}>
          {@render machine()}
        </div>{/if}
    </div>
  </div>
</Unit>

<style>
  /* On a short screen, the picture shrinks first, then the room that is kept for the verdict, and last the code. */
  .figure {
    --code-size: 13px;
    --code-row: 19px;
    --gap: 6px;
    display: flex;
    flex-direction: column;
    max-height: max(610px, 100svh - var(--margin, 4px) - var(--rest, 110px));
    margin-top: 4px;
    outline: none;
  }
  .view {
    display: grid;
    flex: 0 1000000 260px;
    min-height: 226px;
  }
  .support {
    position: relative;
    flex: none;
    height: clamp(132px, 19svh, 170px);
  }
  .controls {
    container-type: inline-size;
    order: 1;
    padding-bottom: 8px;
    font-size: 15px;
    user-select: none;
  }
  .side {
    display: contents;
  }
  .side > :global(*) {
    order: 2;
  }
  .code {
    overflow: auto;
    margin-block: 8px 4px;
    border-radius: 10px;
  }
  .figure .tall {
    height: 250px;
  }
  .figure:has(.tall) {
    max-height: none;
  }
  .any-machine {
    position: absolute;
    inset: 0;
    display: flex;
    padding-top: 40px;
  }
  @media (width > 700px) {
    .figure {
      --margin: 64px;
      --code-size: 14px;
      --code-row: 22px;
    }
    .view {
      flex-basis: 360px;
    }
  }
  .wide-figure {
    --gap: 12px;
    display: grid;
    /* The controls stand level with the goal, so that both come into view together. */
    grid-template:
      'controls side' auto '. side' auto '. side' minmax(176px, 1fr) '. side' auto
      / minmax(0, 1fr) 400px;
    column-gap: 28px;
    max-height: none;
    margin-top: 10px;
  }
  .wide-figure .controls {
    grid-area: controls;
  }
  .wide-figure .view {
    height: clamp(256px, 100svh - 464px, 340px);
  }
  .wide-figure .side {
    display: flex;
    flex-direction: column;
    grid-area: side;
    font-size: 16px;
  }
  .wide-figure .support:not(.tall) {
    height: auto;
  }
  .chart {
    position: relative;
    flex: 1 0 150px;
    max-height: 230px;
    margin-top: 8px;
  }
  /* It could answer the question. */
  .withheld {
    visibility: hidden;
  }
</style>
