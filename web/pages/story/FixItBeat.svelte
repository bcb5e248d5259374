<!-- Loads a “fix it” beat. Its words and “Go on” don't wait for that. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { Beat } from '../../../lessons/kit/story/story.ts';
  import type { loadExercise } from '../../exercise/load.ts';
  import MainButton from './MainButton.svelte';
  import Prose from '../../player/Prose.svelte';

  interface Props {
    beat: Beat & { kind: 'fix-it' };
    onback: (() => void) | undefined;
    /** The lesson's map. It compares the remedies, so it is offered once the code holds. */
    map: { text: string | undefined; page: string };
    ongo: () => void;
  }
  const { beat, onback, map, ongo }: Props = $props();
  let loaded = $state.raw<Awaited<ReturnType<typeof loadExercise>>>();
  let hasFailed = $state(false);

  onMount(() => void load().catch(() => (hasFailed = true)));

  async function load(): Promise<void> {
    loaded = await (await import('../../exercise/load.ts')).loadExercise(beat.exercise);
    if (!document.activeElement?.closest('main')) return;
    // The focused button is about to be replaced. From the heading, Tab leads to the editor.
    await tick();
    document.querySelector<HTMLElement>('.fix-it h2')?.focus();
  }
</script>

{#snippet words()}
  <div class="say">
    <h2 tabindex="-1">{beat.heading}</h2>
    <Prose html={beat.html} />
  </div>
{/snippet}

{#snippet exits(isSolved: boolean)}
  <MainButton isModest={!isSolved} {onback} {ongo}>
    {#if isSolved && map.text}<a class="quiet" href="{map.page}{location.search}">{map.text}</a>{/if}
  </MainButton>
{/snippet}

{#if loaded}
  <loaded.FixIt
    prepared={loaded.prepared}
    number={Number(beat.id)}
    was={(beat.was ?? []).map(Number)}
    {words}
    {exits}
  />
{:else}
  <div class="waiting stack">
    {@render words()}
    {#if hasFailed}<p role="alert">The exercise didn’t load. Try reloading the page.</p>{/if}
    {@render exits(false)}
  </div>
{/if}

<style>
  .say {
    font-size: max(15px, 0.85rem);
    line-height: 1.38;
  }
  h2 {
    margin-bottom: 6px;
    outline: none;
    font-size: 1.35rem;
    font-weight: 640;
    line-height: 1.15;
  }
  .waiting {
    max-width: 600px;
    height: 100%;
    justify-content: space-between;
  }
</style>
