<!-- A primer, or one beat of it, in another site's page. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Stop } from '../../lessons/kit/element/lesson-figures.ts';
  import type { Primer } from '../../lessons/kit/source/open/primer.ts';
  import Goal from '../player/Goal.svelte';
  import { stepByKey } from '../player/keys.ts';
  import LiveFigure from '../player/LiveFigure.svelte';
  import { Player } from '../player/player.svelte.ts';
  import type { PosterBeat } from '../../lessons/kit/source/open/poster-beat.ts';
  import BeatCode from '../player/BeatCode.svelte';
  import Prose from '../player/Prose.svelte';

  interface Props {
    title: string;
    beats: PosterBeat[];
    first: Player;
    load: () => Promise<Primer>;
    href: string | null;
    /** Replaces the first beat's text. */
    words: string | null;
    caption: string | null;
    onRest: (stop: Stop) => void;
  }
  const { title, beats, first, load, href, words, caption, onRest }: Props = $props();
  let player = $derived(first);
  const { beat } = $derived(player);
  const at = $derived(beats.indexOf(beat));
  const code = $derived(beat.snippet?.split('\n').map((text) => ({ text, isNew: false })) ?? beat.code);

  function go(by: 1 | -1): void {
    const next = beats[at + by];
    if (next) player = new Player(next, load);
  }

  $effect(() => {
    const frame = player.clock !== 'running' && player.frame;
    if (frame) untrack(() => onRest({ atMs: frame.atMs, text: beat.heading }));
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="frame primer" role="group" aria-label={title} tabindex="-1" onkeydown={(event) => stepByKey(player, event)}>
  <p aria-live="polite">
    {#if words !== null && at === 0}{words}{:else}<b>{beat.heading}</b> <Prose html={beat.html} />{/if}
  </p>
  <Goal {player} />
  <div class="figure">
    {#key player}<LiveFigure {player} />{/key}
  </div>
  <div class="ways">
    {#if beats.length > 1}
      <button type="button" aria-disabled={at === 0} onclick={() => go(-1)}>Back</button>
      <button type="button" aria-disabled={at === beats.length - 1} onclick={() => go(1)}>Next</button>
      <span>{at + 1} of {beats.length}</span>
    {/if}
    {#if code.length > 0}<button type="button" popovertarget="code">Code</button>{/if}
    {#if href !== null}<a {href} target="_top">Open the primer</a>{/if}
  </div>
  <div popover id="code"><BeatCode lines={code} canCopy={false} /></div>
  {#if caption}<p class="caption">{caption}</p>{/if}
</div>

<style>
  .primer {
    --mono: ui-monospace, Menlo, Consolas, monospace;
    --goal-size: 15px;
    --goal-height: 64px;
    font-size: 16px;
    line-height: 1.35;
    outline: 0;
  }
  p {
    margin: 0;
  }
  b {
    display: block;
    font-size: 1.15em;
  }
  .figure {
    flex: 1;
    min-height: 0;
  }
  .figure > :global(figure) {
    /* The drawing is laid out for the site's font, whose letters are smaller than those of most others. */
    font-size-adjust: 0.486;
  }
  .caption,
  span {
    color: var(--soft);
    font-size: 15px;
  }
  .primer :global(.term) {
    all: unset;
    outline: revert;
    box-shadow: inset 0 -2px var(--line);
    cursor: pointer;
  }
  .primer :global([popover]) {
    max-width: min(440px, 100vw - 32px);
    max-height: 90vh;
    border: 1px solid var(--line);
    border-radius: 12px;
    padding: 10px;
    background: var(--wash);
    box-shadow: 0 8px 32px #0004;
    color: var(--ink);
  }
  @container (width < 520px) {
    .primer {
      --goal-size: 14px;
      font-size: 15px;
    }
    span {
      display: none;
    }
    .ways button {
      padding: 0 8px;
    }
  }
</style>
