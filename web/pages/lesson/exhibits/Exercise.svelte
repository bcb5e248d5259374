<!-- A lesson's exercise: the reader edits the code, and an opponent tries to break it. The editor loads when it comes near. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrawingPainter } from '../../../../core/pictures/stage/paint/scene.ts';
  import type { Beat, Story } from '../../../../lessons/kit/story/story.ts';
  import type FixIt from '../../../exercise/FixIt.svelte';
  import type { loadExercise } from '../../../exercise/load.ts';
  import { provideLessonPainter } from '../../../player/painter-context.ts';
  import { loadPainter } from '../../../stage/load-painter.ts';
  import type { Interaction } from '../interaction.ts';
  import Unit from '../Unit.svelte';

  const props: { story: Pick<Story, 'drawing'>; beat: Extract<Beat, { kind: 'fix-it' }> } = $props();
  const { story, beat } = untrack(() => props);
  let loaded = $state.raw<Awaited<ReturnType<typeof loadExercise>>>();
  let view = $state.raw<ReturnType<typeof FixIt>>();
  let hasFailed = $state(false);
  let isSkipped = $state(false);
  let link = '';
  /** After a link to the exercise, the page has no run yet, and so no painter. */
  let painter: DrawingPainter | undefined;
  provideLessonPainter(() => painter);

  const experiment: Interaction = {
    get isDone() {
      return isSkipped || loaded?.attempts.isSolved === true;
    },
    showMe() {
      const fix = loaded?.attempts.edits.find(({ verdict }) => verdict.status === 'holds');
      if (fix) loaded!.attempts.choose(fix);
    },
    advance() {
      if (hasFailed || view?.showNext() === false) isSkipped = true;
    },
    // The code in the editor is the reader's, so going on leaves it alone.
    conclude: () => void (isSkipped = true),
    open({ query }) {
      link = query;
      if (view) view.followLink();
      else load().catch(() => (hasFailed = true));
    },
    setActive(isActive) {
      if (!isActive && loaded?.attempts.player.isPlaying) loaded.attempts.player.pause();
    },
  };

  async function load(): Promise<void> {
    const [module, own] = await Promise.all([import('../../../exercise/load.ts'), loadPainter(story.drawing)]);
    painter = own;
    loaded = await module.loadExercise(beat.exercise);
  }

  function takeLink(): string {
    const taken = link;
    link = '';
    return taken;
  }
</script>

<Unit id={beat.id} task={beat.heading} {experiment} prompt="Choose an edit, or write your own.">
  <div class="exercise" aria-busy={!loaded && !hasFailed}>
    {#if loaded}
      <loaded.FixIt attempts={loaded.attempts} id={beat.id} {takeLink} html={beat.html} bind:this={view} />
    {:else if hasFailed}
      <p role="alert">The exercise didn’t load. Check your connection, and reload the page.</p>
    {:else}
      <p class="muted">Loading the exercise…</p>
    {/if}
  </div>
</Unit>

<style>
  .exercise {
    --gap: 10px;
    position: relative;
    display: grid;
    grid-template: 'words' auto 'calls' auto 'stage' 280px 'support' auto 'clock' 44px / minmax(0, 1fr);
    align-content: start;
    gap: 0 28px;
    min-height: 800px;
    margin-top: 8px;
  }
  .exercise > :global(.words) {
    display: flex;
    grid-area: words;
    flex-direction: column;
    gap: var(--gap);
  }
  .exercise > :global(.stage) {
    grid-area: stage;
  }
  .exercise > :global(.support) {
    position: relative;
    grid-area: support;
    height: 180px;
    margin-top: 12px;
  }
  .exercise > :global(.support:has(.live-machine)) {
    height: auto;
  }
  .exercise > :global(.calls) {
    grid-area: calls;
  }
  .exercise > :global(.clock) {
    display: flex;
    grid-area: clock;
    align-items: center;
  }
  @container (width > 900px) {
    .exercise {
      grid-template:
        'words stage' 330px 'words support' auto 'words clock' 44px 'words .' 1fr
        / minmax(0, 5fr) minmax(0, 6fr);
      min-height: 560px;
      font-size: 16px;
    }
    .exercise :global(div.code-editor.code-editor) {
      min-height: 8lh;
      font: 15px/23px var(--mono);
    }
    .exercise > :global(.calls) {
      grid-area: support;
    }
  }
</style>
