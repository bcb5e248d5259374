<!-- One run of an ending: its title and result, its picture, and whatever stands under that. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { EndRun } from '../../../../lessons/kit/story/story.ts';
  import Prose from '../../../player/Prose.svelte';

  interface Props extends Pick<EndRun, 'title' | 'note'> {
    mark: string | undefined;
    /** The picture. */
    children: Snippet;
    below?: Snippet | undefined;
  }
  const { title, note, mark = 'done', children, below }: Props = $props();
</script>

<div class="run" class:open={below} role="group" aria-label={title} data-mark={mark}>
  <p aria-live="polite" aria-atomic="true"><b>{title}</b> <span><Prose html={note} /></span></p>
  <div class="picture">{@render children()}</div>
  {#if below}<div>{@render below()}</div>{/if}
</div>

<style>
  .run {
    display: grid;
    grid-row: span 3;
    grid-template: subgrid / minmax(0, 1fr);
  }
  p {
    align-self: end;
    border-bottom: 2px solid var(--mark);
    padding-block: 6px 3px;
  }
  b {
    margin-right: 0.35em;
    font-weight: 650;
  }
  span {
    color: var(--mark-ink);
    font-weight: 650;
  }
  .picture {
    position: relative;
    min-height: 0;
  }
  .open .picture {
    height: clamp(230px, 50svh - 40px, 420px);
  }
  @media (width <= 700px) {
    .run {
      flex: auto;
      grid-template-rows: auto minmax(0, 1fr);
    }
    .open .picture {
      height: clamp(230px, 50svh - 135px, 300px);
    }
    /* A stage keeps room above it for a caption, which most runs don't need while they rest. */
    .run:not(.open) :global(.beat-stage > .picture:not(:has(.above))) {
      margin-top: 8px;
    }
    /* The result has a line of its own, so that a longer one doesn't move the slider under the reader's finger. */
    .open b {
      display: block;
    }
  }
</style>
