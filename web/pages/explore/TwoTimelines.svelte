<!-- Two runs on one time axis, with one cursor. -->
<script lang="ts">
  import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
  import type { Cursor } from '../../debugger/cursor.svelte.ts';
  import CursorFigure from '../../debugger/CursorFigure.svelte';

  interface Props {
    figures: readonly [Timeline, Timeline];
    titles: readonly string[];
    cursor: Cursor;
    onstep: (isSecond: boolean) => void;
  }
  const { figures, titles, cursor, onstep }: Props = $props();
</script>

{#each figures as figure, i (i)}
  <header class="row">
    <h2 class="capitalized">{titles[i]}</h2>
    <button type="button" class="quiet" onclick={() => onstep(i === 1)}>
      Step through it<span class="unseen">: {titles[i]}</span>
    </button>
  </header>
  <CursorFigure {figure} title={titles[i] ?? ''} beside={figures[1 - i]!} {cursor} />
{/each}

<style>
  button {
    flex: none;
  }
  h2 {
    flex: 1;
    font: 600 15px/1.4 var(--sans);
  }
</style>
