<!-- The two beats after the stage: the new case, and the end. -->
<script lang="ts">
  import { withUnbrokenTimes } from '../../../core/text/count.ts';
  import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
  import { createCaseAnswer } from './case-answer.svelte.ts';
  import EndLinks from './EndLinks.svelte';
  import MainButton from './MainButton.svelte';
  import NewCase from './NewCase.svelte';
  import Pair from './Pair.svelte';
  import Prose from '../../player/Prose.svelte';
  import Reply from './Reply.svelte';
  import Snippets from './Snippets.svelte';

  interface Props {
    story: Story;
    beat: Extract<Beat, { kind: 'new-case' | 'end' }>;
    ownText: string | undefined;
    onback: (() => void) | undefined;
    ongo: () => void;
  }
  const { story, beat, ownText, onback, ongo }: Props = $props();
  const answer = $derived(beat.kind === 'new-case' ? createCaseAnswer(story.id, beat) : undefined);

  export function pressNth(index: number): void {
    if (answer?.choices[index]) answer.choose(answer.choices[index]);
  }
</script>

<div class="say">
  <!-- Limitation: any full stop or semicolon before a space counts as the end of a sentence. -->
  <h2 tabindex="-1">
    {#each beat.heading.split(/(?<=[.;] )/) as sentence (sentence)}<span>{withUnbrokenTimes(sentence)}</span>{/each}
  </h2>
  <div class:read={answer?.chosen}><Prose html={beat.html} /></div>
</div>
{#if beat.kind === 'end'}
  <div class="figure stack">
    {#if story.snippets?.length}
      <Snippets snippets={story.snippets}><Pair figures={[]} canFold /></Snippets>
    {:else}
      <Pair figures={[]} />
    {/if}
  </div>
  <div class="turn"><EndLinks {story} {ownText} /></div>
{:else if answer}
  <div class="figure stack"><NewCase {beat} {answer} /></div>
  <div class="case-reply say" role="status">
    {#if answer.reply}<Reply {...answer.reply} />{/if}
  </div>
  <div class="turn"><MainButton isModest={!answer.chosen} {onback} {ongo} /></div>
{/if}

<style>
  .say {
    grid-area: say;
    font-size: 0.9rem;
  }
  .say :global(a) {
    text-decoration: underline;
  }
  .figure {
    position: relative;
    grid-area: figure;
    min-width: 0;
  }
  .case-reply {
    grid-area: reply;
  }
  .turn {
    grid-area: turn;
  }
  @media (min-width: 901px) {
    :global(.end) span {
      display: block;
    }
  }
  @media (min-width: 1101px) {
    .figure:has(:global(.tomorrow)) {
      display: contents;
    }
  }
  @media (max-width: 900px) {
    .say {
      margin-bottom: 8px;
      font-size: 15px;
      line-height: 1.32;
    }
  }
  @media (max-width: 900px) and (max-height: 720px) {
    .read {
      display: none;
    }
  }
</style>
