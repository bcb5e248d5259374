<!-- An ending's runs, each with its title and result: one above the other, or one at a time. -->
<script lang="ts">
  import type { EndRun } from '../../../lessons/kit/story/story.ts';
  import type { BeatPlayer } from '../../player/beat-player.svelte.ts';
  import BeatStage from '../../player/BeatStage.svelte';
  import * as drawings from '../../player/stage-drawings.ts';
  import Prose from '../../player/Prose.svelte';
  import TransportButton from '../../player/TransportButton.svelte';

  interface Props {
    runs: readonly (Pick<EndRun, 'title' | 'note'> & { player: BeatPlayer })[];
    /** The run that has the stage to itself. */
    at: number | undefined;
    onchoose: (index: number) => void;
    loadingText?: string | undefined;
  }
  const { runs, at, onchoose, loadingText }: Props = $props();
  let root: HTMLElement;
  let previous: { html: string; mark?: string | undefined }[] = [];
  /** A result stays with its picture while the next run is simulated. */
  const results = $derived.by(() => {
    previous = runs.map(({ player, note }, index) => player.status.verdict ?? previous[index] ?? { html: note });
    return previous;
  });

  function play(index: number): void {
    // The pressed button is about to go, and the focus would go with it.
    root.focus({ preventScroll: true });
    onchoose(index);
    runs[index]!.player.toggle();
  }
</script>

<div class="runs" tabindex="-1" bind:this={root}>
  {#if at === undefined}
    {#each runs as { title, player }, index (index)}
      {@const { html, mark = 'done' } = results[index]!}
      <div class="title row" data-mark={mark}>
        <h3 aria-live="polite" aria-atomic="true"><b>{title}</b> <span><Prose {html} /></span></h3>
        <div><TransportButton icon="play" label="Play" aria-label="Play: {title}" onclick={() => play(index)} /></div>
      </div>
      <div class="run"><BeatStage {player} {drawings} /></div>
    {/each}
  {:else}
    <div class="tabs" role="group" aria-label="Runs">
      {#each runs as { title }, index (index)}
        {@const { html, mark = 'done' } = results[index]!}
        <button
          type="button"
          class="title"
          data-mark={mark}
          aria-pressed={index === at}
          onclick={() => onchoose(index)}
        >
          <b>{title}</b> <span><Prose {html} /></span>
        </button>
      {/each}
    </div>
    <div class="run"><BeatStage player={runs[at]!.player} {drawings} {loadingText} /></div>
  {/if}
</div>

<style>
  .runs {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    outline: 0;
  }
  .title {
    z-index: 1;
    justify-content: space-between;
    gap: 0 12px;
    min-height: 42px;
    border-bottom: 2px solid var(--mark);
  }
  h3 {
    font: inherit;
  }
  b {
    margin-right: 0.4em;
    font: 640 1.2em/1.15 var(--serif);
  }
  span {
    color: var(--mark-ink);
    font-weight: 650;
  }
  .run {
    flex: 1;
    min-height: 0;
    /* No switch stands on these boxes. The rest of its room is the gap under the title. */
    margin-block: -11px -5px;
  }
  .tabs {
    display: flex;
    gap: 12px;
  }
  .tabs + .run {
    margin-block: -8px 0;
  }
  .tabs button {
    display: flex;
    flex: 1;
    flex-direction: column;
    justify-content: start;
    border-bottom-width: 3px;
    border-radius: 8px 8px 0 0;
    padding: 3px 0.5em;
  }
  [aria-pressed='true'] {
    background: color-mix(in srgb, var(--mark) 10%, var(--panel));
  }
  [aria-pressed='false']:not(:hover) {
    border-color: var(--hair);
    color: var(--soft);
  }
  @media (max-width: 900px) {
    .tabs {
      gap: 6px;
    }
    b {
      margin: 0;
      font-size: 1.05em;
    }
    span {
      font-size: max(13px, 0.9em);
      line-height: 1.1;
    }
  }
</style>
