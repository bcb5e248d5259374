<!-- The peak of a lesson or a primer, on one screen: its rule, its before and after, and the way on. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withUnbrokenTimes } from '../../../../core/text/count.ts';
  import type { Beat } from '../../../../lessons/kit/story/story.ts';
  import type { Interaction } from '../interaction.ts';
  import NextCard from '../NextCard.svelte';
  import Unit from '../Unit.svelte';
  import type { WayOn } from '../way-on.ts';

  interface Props {
    beat: Beat;
    experiment: Interaction;
    onward: WayOn;
    /** The reader has asked for the controls, which need more than a screen. */
    isOpen?: boolean;
    /** The runs. */
    children: Snippet;
    /** It stands beside the button that copies a link. */
    tools?: Snippet;
  }
  const { beat, experiment, onward, isOpen = false, children, tools }: Props = $props();
  const { id, heading } = $derived(beat);
</script>

<div class="ending wide" class:open={isOpen}>
  <Unit {id} task={heading} {experiment} isPassive>
    {#snippet framed({ link })}
      <p class="rule" id="{id}-task">{withUnbrokenTimes(heading)}</p>
      <div class="runs" data-verdict>{@render children()}</div>
      {#if tools}<div class="tools">{@render link()}{@render tools()}</div>{/if}
    {/snippet}
  </Unit>
  <NextCard {...onward} />
</div>

<style>
  /* The pictures get the height that the words leave. */
  .ending {
    display: flex;
    flex-direction: column;
    max-width: 980px;
    height: clamp(560px, 100svh - var(--bar) - 28px, 730px);
    margin: 24px auto 56px;
  }
  .ending.open {
    height: auto;
  }
  /* The class is repeated to outrank the frame that a figure has elsewhere. */
  .ending > :global(figure.unit.unit.unit) {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    margin: 0;
    border: 0;
    border-radius: 0;
    padding: 0;
    overflow: visible;
  }
  .rule {
    border-left: 4px solid var(--holds);
    padding-left: 0.8em;
    font: 620 26px/1.27 var(--serif);
    text-wrap: pretty;
  }
  .runs {
    display: grid;
    flex: 1;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    grid-template-rows: auto minmax(0, 1fr) auto auto;
    column-gap: 28px;
    min-height: 0;
    margin-block: 14px 10px;
  }
  .tools {
    display: flex;
    align-items: center;
    margin: -10px 0 4px -12px;
  }
  @media (width <= 700px) {
    .ending {
      /* On a shorter screen the card has to give way, because the drawings can't shrink any further. */
      height: clamp(744px, 100svh - 16px, 820px);
      margin-block: 12px 40px;
    }
    .ending > :global(figure.unit.unit.unit) {
      scroll-margin-top: 8px;
    }
    .rule {
      font-size: 18px;
      line-height: 1.25;
    }
    .runs {
      display: flex;
      flex-direction: column;
      margin-top: 2px;
    }
    .tools {
      margin-block: -14px -2px;
    }
  }
</style>
