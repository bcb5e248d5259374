<!-- The words beside the stage. Each sentence comes before what it describes, and stays. A phone shows only the current one. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withUnbrokenTimes } from '../../../core/text/count.ts';
  import type { BeatPlayer } from './beat-player.svelte.ts';
  import Prose from '../../player/Prose.svelte';

  interface Props {
    player: BeatPlayer;
    /** What follows the sentences: choices, a reply or a score. */
    children: Snippet;
  }
  const { player, children }: Props = $props();
  const { beat, playback, isLoading, isTouched } = $derived(player);
  const told = $derived.by(() => {
    if (playback?.begun && !isLoading) return playback.take.stops.slice(0, playback.begun);
    return beat.number === 0 ? beat.script.stops.slice(0, 1) : [];
  });
  const step = $derived(playback?.isManual ? playback.pacing.captionAt(playback.cursorMs) : '');
</script>

<div class="say" class:manual={step} aria-live="polite">
  <h2 tabindex="-1">{withUnbrokenTimes(beat.heading)}</h2>
  <div class="intro" class:read={told.length > (isTouched ? 0 : 1)}><Prose html={beat.html} /></div>
  <ol class="told">
    {#each told as { html }, at (`${at} ${html}`)}
      <li aria-current={at === Math.max(0, playback?.segment ?? 0) ? 'step' : undefined}><Prose {html} /></li>
    {/each}
  </ol>
  {#if step}<p class="step">{step}</p>{/if}
  {@render children()}
</div>

<style>
  .say {
    flex: none;
  }
  .intro {
    font-size: 0.9rem;
    line-height: 1.4;
  }
  li {
    margin-top: 0.6rem;
    border-left: 3px solid var(--hair);
    padding-left: 14px;
    color: var(--soft);
    font-size: 0.92rem;
    line-height: 1.36;
    text-wrap: pretty;
  }
  [aria-current] {
    border-color: var(--calls);
    color: var(--ink);
  }
  .say:has(:global(.score)) .intro {
    display: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    li,
    .say :global(.reply) {
      animation: arrive 0.35s ease-out;
    }
  }
  @keyframes arrive {
    from {
      translate: 0 6px;
    }
  }
  @media (min-width: 901px) {
    .step {
      display: none;
    }
    .say:has(:global(.reply)):has(li + li + li) li {
      font-size: 0.82rem;
      line-height: 1.3;
    }
  }
  @media (max-height: 760px) {
    .say:has(:global(.reply)) li:not([aria-current]) {
      display: none;
    }
  }
  @media (max-width: 900px) {
    .read,
    .manual :global(:is(.told, .intro, .reply)),
    .say:has(:global(.reply)) .intro,
    .say:has(:global(.score)) .told,
    li:not([aria-current]) {
      display: none;
    }
    .say:has(:global(.reply)) h2 {
      position: absolute;
      clip-path: inset(50%);
    }
    .intro,
    .step,
    li {
      margin-top: 2px;
      border: 0;
      padding: 0;
      font-size: 15.5px;
      line-height: 1.3;
    }
  }
</style>
