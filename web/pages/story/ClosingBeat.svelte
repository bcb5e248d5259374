<!-- The two beats after the stage, which load together: the new case, and the ending. -->
<script lang="ts">
  import type { Beat } from '../../../lessons/kit/story/story.ts';
  import type { BeatPlayer } from '../../player/beat-player.svelte.ts';
  import type { Player } from '../../player/player.svelte.ts';
  import type { TakeSource } from '../../run/takes.ts';
  import type { BeatVisit, PageStory } from './beat-players.ts';
  import Ending from './Ending.svelte';
  import NewCase from './NewCase.svelte';

  interface Props {
    story: PageStory;
    beat: Extract<Beat, { kind: 'new-case' | 'end' }>;
    visit: BeatVisit;
    takes: TakeSource;
    ownText: string | undefined;
    onback: (() => void) | undefined;
    ongo: () => void;
  }
  const { story, beat, visit, takes, ownText, onback, ongo }: Props = $props();
  let ending = $state.raw<ReturnType<typeof Ending>>();
  let newCase = $state.raw<ReturnType<typeof NewCase>>();

  export const currentPlayer = (): Player | undefined => ending?.currentPlayer();
  export const linkedPlayer = (): BeatPlayer | undefined => ending?.linkedPlayer();
  export const pressNth = (index: number): void => (ending ?? newCase)?.pressNth(index);
  export const showNext = (): boolean => (ending ?? newCase)?.showNext() ?? false;
</script>

{#if beat.kind === 'end'}
  {#key visit}<Ending {story} {beat} {visit} {takes} {ownText} {onback} bind:this={ending} />{/key}
{:else}
  <NewCase lesson={story.id} {beat} {onback} {ongo} bind:this={newCase} />
{/if}
