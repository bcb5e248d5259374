<!-- A figure's stage, with its captions and whatever can be pressed or dragged on it. Each of those also has a labelled control. -->
<script lang="ts">
  import type { Box } from '../../../../core/pictures/shapes/shape.ts';
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import type { ControlStatus } from '../../../player/beat-source.ts';
  import Prose from '../../../player/Prose.svelte';
  import RunStage from '../../../player/RunStage.svelte';
  import StageCaptions from '../../../player/StageCaptions.svelte';
  import PictureHandle from './PictureHandle.svelte';

  interface Props {
    player: BeatPlayer;
    /** HTML that replaces the stage at the end of the run. */
    tree: string | undefined;
    onretry: () => void;
  }
  const { player, tree, onretry }: Props = $props();
  const { frame, state: playback } = $derived(player);
  const {
    controls,
    options = [],
    captions = [],
    slider,
    look,
    isAtSentence,
    isTouched,
    problem,
  } = $derived(player.status);
  const isDimmed = $derived(playback === 'reading' || (playback === 'paused' && isAtSentence && frame?.progress !== 0));
  let width = $state(0);
  let stage = $state.raw<ReturnType<typeof RunStage> | null>();

  type Target = Pick<ControlStatus, 'at' | 'label'> & Partial<Pick<ControlStatus, 'isNeeded' | 'value'>>;
</script>

{#snippet target({ at, label, isNeeded, value }: Target, area: Box | undefined, onclick: () => void)}
  {#if area}
    <div
      class="target"
      class:wire={typeof at !== 'string'}
      class:due={isNeeded && !player.isPlaying}
      class:struck={value && !isNeeded}
      aria-hidden="true"
      data-target
      title={label}
      style="left:{area.x}px;top:{area.y}px;width:{area.width}px;height:{area.height}px"
      {onclick}
    ></div>
  {/if}
{/snippet}

<div class="picture" bind:clientWidth={width} aria-busy={!frame && playback !== 'failed'} {@attach player.clock}>
  {#if tree && playback === 'ended'}
    <div class="tree stack"><Prose html={tree} /></div>
  {:else if frame}
    <RunStage isHero {frame} isPlaying={player.isPlaying} look={isDimmed ? look : undefined} bind:this={stage}>
      {#snippet children(locate)}
        {#each controls.filter(({ is }) => is === 'fault') as control (control.id)}
          {@render target(control, locate(control.at), () => player.pressControl(control.id))}
        {/each}
        {#each options as { at, label, isChosen }, index (index)}
          {#if at && !isChosen && !player.status.isAsking}
            {@render target({ at, label }, locate(at), () => player.press({ is: 'option', index }))}
          {/if}
        {/each}
        {@const area = slider?.at && locate(slider.at)}
        {#if slider && area}
          <PictureHandle
            {slider}
            {area}
            {width}
            track={stage?.locateTrack()}
            invites={!isTouched && !player.isPlaying}
            ondrag={(value, isReleased) => player.press({ is: 'drag', value, isReleased })}
          />
        {/if}
        <StageCaptions {captions} boxes={frame.stage.boxes} {locate} />
      {/snippet}
    </RunStage>
  {/if}
  {#if playback === 'failed'}
    <p role="alert" title={player.failure}>
      This run didn’t load. <button type="button" onclick={onretry}>Try again</button>
    </p>
  {:else if problem}<p role="alert">{problem}</p>
  {:else if playback === 'loading' && frame}{#key frame.stage}<p class="working">Simulating…</p>{/key}{/if}
</div>

<style>
  .picture {
    container-type: inline-size;
    position: relative;
    flex: 1;
    min-height: 0;
    /* The caption of a box at the top stands here. */
    margin-top: 12px;
    user-select: none;
  }
  [aria-busy='true'] {
    border-radius: 12px;
    background: var(--wash);
  }
  /* What a sentence isn't about still has to be readable, and must not look disabled. */
  .picture :global(svg [data-look~='dim']) {
    opacity: 0.55;
  }
  .picture :global(svg text[data-look~='muted']) {
    font-weight: 500;
  }
  /* Grey words would vanish on a marker or a pill that has faded to grey. */
  .picture :global(svg text[data-look~='muted'][data-look~='onpill']) {
    fill: var(--ground);
  }
  .tree {
    position: absolute;
    inset: 0;
  }
  p {
    position: absolute;
    inset: 40% 8px auto;
    width: fit-content;
    margin: auto;
    border-radius: 8px;
    padding-inline: 14px;
    background: var(--ink);
    color: var(--ground);
  }
  /* A quick run needs no notice. */
  .working {
    padding-block: 6px;
    pointer-events: none;
    animation: hidden 0.6s step-end;
  }
  @keyframes hidden {
    from {
      opacity: 0;
    }
  }
  button {
    height: 44px;
    padding-left: 6px;
    font-weight: 650;
    text-decoration: underline;
  }
  .target {
    position: absolute;
    border-radius: 10px;
    box-shadow: 0 0 0 2.5px var(--calls);
    cursor: pointer;
    touch-action: manipulation;
    -webkit-tap-highlight-color: transparent;
  }
  .wire,
  .struck {
    box-shadow: none;
  }
  .wire::after {
    content: '';
    position: absolute;
    inset: 50% auto auto 50%;
    width: 30px;
    height: 30px;
    border: 2.5px solid var(--calls);
    border-radius: 50%;
    background: color-mix(in srgb, var(--calls) 18%, transparent);
    translate: -50% -50%;
  }
  .wire.struck::after {
    content: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    .due:not(.wire),
    .due.wire::after {
      animation: beckon 1.4s ease-out 4;
    }
  }
  @keyframes beckon {
    from {
      outline: 0 solid var(--calls);
    }
    to {
      outline: 12px solid transparent;
    }
  }
</style>
