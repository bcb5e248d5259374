<!-- The two beats after the stage, which load together: the new case, and the ending. -->
<script lang="ts">
  import type { Beat } from '../../../lessons/kit/story/story.ts';
  import type { Player } from '../../player/player.svelte.ts';
  import type { TakeSource } from '../../run/takes.ts';
  import type { PageStory } from './beat-players.ts';
  import Ending from './Ending.svelte';
  import NewCase from './NewCase.svelte';

  interface Props {
    story: PageStory;
    beat: Extract<Beat, { kind: 'new-case' | 'end' }>;
    takes: TakeSource;
    ownText: string | undefined;
    onback: (() => void) | undefined;
    ongo: () => void;
  }
  const { story, beat, takes, ownText, onback, ongo }: Props = $props();
  let ending = $state.raw<ReturnType<typeof Ending>>();
  let newCase = $state.raw<ReturnType<typeof NewCase>>();

  export const currentPlayer = (): Player | undefined => ending?.currentPlayer();
  export const pressNth = (index: number): void => (ending ?? newCase)?.pressNth(index);
  export const showNext = (): boolean => (ending ?? newCase)?.showNext() ?? false;
</script>

{#if beat.kind === 'end'}
  <Ending {story} {beat} {takes} {ownText} {onback} bind:this={ending} />
{:else}
  <NewCase lesson={story.id} {beat} {onback} {ongo} bind:this={newCase} />
{/if}
