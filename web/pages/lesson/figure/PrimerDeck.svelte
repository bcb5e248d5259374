<!-- A primer's words, above its controls. A question or a miss takes the place of the controls. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
  import Choices from '../../../player/Choices.svelte';
  import type { Speech } from './figure-words.ts';
  import { primerSpeechOf } from './primer-words.ts';
  import Words from './Words.svelte';

  interface Props {
    player: BeatPlayer;
    /** What to keep room for. */
    others?: readonly Speech[];
    /** The controls. */
    children?: Snippet;
  }
  const { player, others = [], children }: Props = $props();
  const { question, status } = $derived(player);
  const { isAsking, isTouched, verdict, controls } = $derived(status);
  const isStuck = $derived(
    verdict?.isMiss === true && !controls.some(({ isNeeded, isDisabled }) => isNeeded && !isDisabled),
  );
  /** A screen reader needs time to speak, so a run reports at most this often, and only once it has been pressed. */
  const newsEveryMs = 3000;
  const newsSlot = $derived(player.isPlaying ? Math.floor(player.frame!.atMs / newsEveryMs) : player.frame?.atMs);
  const spoken = $derived(isTouched && newsSlot ? untrack(() => player.frame!.news()) : '');
  let root: HTMLElement;

  /** The pressed button is about to go, and the focus would go with it. */
  function keepFocus(act: () => void): void {
    root.focus({ preventScroll: true });
    act();
  }
</script>

<Words now={primerSpeechOf(player)} {others} />
<div class="slot" tabindex="-1" bind:this={root}>
  <div inert={isAsking || isStuck}>{@render children?.()}</div>
  {#if question}
    <div inert={!isAsking} role="group" aria-label="Your answer">
      <Choices question={{ ...question, html: undefined }} onanswer={(text) => keepFocus(() => player.answer(text))} />
    </div>
  {/if}
  {#if isStuck}<button type="button" onclick={() => keepFocus(() => player.restart())}>Try again</button>{/if}
  <p role="status">{spoken}</p>
</div>

<style>
  .slot {
    --gap: 10px;
    position: relative;
    display: grid;
    align-items: start;
    outline: none;
    user-select: none;
  }
  .slot > * {
    grid-area: 1 / 1;
    min-width: 0;
  }
  [inert] {
    visibility: hidden;
  }
  button {
    height: 44px;
    border: 0;
    border-radius: 10px;
    background: var(--calls-ink);
    color: var(--ground);
    font: inherit;
    font-weight: 650;
    text-align: center;
  }
  p {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
</style>
