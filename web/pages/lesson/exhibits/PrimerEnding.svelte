<!-- A primer's ending. Its before and after are two of its figures, as “Show me” plays them. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { PosterBeat } from '../../../../lessons/kit/source/open/poster-beat.ts';
  import type { Beat } from '../../../../lessons/kit/story/story.ts';
  import type { RunFrame } from '../../../player/run-source.ts';
  import RunStage from '../../../player/RunStage.svelte';
  import { yieldToInput } from '../../../site/yield-to-input.ts';
  import type { ColumnStory } from '../column-story.ts';
  import type { Interaction } from '../interaction.ts';
  import { loadPrimer } from '../load-primer.ts';
  import type { WayOn } from '../way-on.ts';
  import Ending from './Ending.svelte';
  import EndRunView from './EndRunView.svelte';

  const props: { story: ColumnStory; beat: Extract<Beat, { kind: 'end' }>; onward: WayOn } = $props();
  const { story, beat } = untrack(() => props);
  const { plays = [] } = beat;
  let frames = $state.raw<Pick<RunFrame, 'stage' | 'position' | 'atMs'>[]>([]);
  let hasFailed = $state(false);

  const experiment: Interaction = {
    isDone: true,
    showMe() {},
    advance() {},
    conclude() {},
    open: () => void load().catch(() => (hasFailed = true)),
  };

  async function load(): Promise<void> {
    const [{ endPlayOf }, primer] = await Promise.all([
      import('../../../../lessons/kit/source/open/end-play.ts'),
      loadPrimer(story.id),
    ]);
    const figures = story.beats.filter((each): each is PosterBeat => each.kind === 'live');
    for (const [at, play] of plays.entries()) {
      await yieldToInput();
      const { stage, nowMs: atMs } = endPlayOf(primer, figures, play);
      frames = [...frames.slice(0, at), { stage, atMs, position: { atMs, isStill: true } }];
    }
  }
</script>

<Ending {beat} {experiment} onward={props.onward}>
  {#each plays as { title, note, mark }, at (at)}
    <EndRunView {title} {note} {mark}>
      <div aria-busy={!frames[at] && !hasFailed}>
        {#if frames[at]}<RunStage frame={frames[at]} />
        {:else if hasFailed}<p role="alert">
            The picture didn’t load. Check your connection, and reload the page.
          </p>{/if}
      </div>
    </EndRunView>
  {/each}
</Ending>

<style>
  div {
    position: absolute;
    inset: 10px 0 6px;
  }
</style>
