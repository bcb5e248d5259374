<!-- A record's causes, starting at the root cause, and its direct effects. Each line jumps to its instant. -->
<script lang="ts">
  import type { Chain } from '../../core/pictures/stage/why.ts';

  interface Props {
    chain: Chain;
    onseek: (atMs: number, seq: number) => void;
    onask: (seq: number) => void;
  }
  const { chain, onseek, onask }: Props = $props();

  /** A longer chain shows only its first and last links until the reader expands it. */
  const mostLinks = 12;
  let isExpanded = $state(false);
  const folded = $derived(isExpanded ? 0 : Math.max(0, chain.links.length - mostLinks));
  const last = $derived(chain.links.length - 1);
  const shown = $derived(
    chain.links.map((link, i) => ({ link, i })).filter(({ i }) => i === 0 || i > folded || folded <= 1),
  );
  const intoView = (box: HTMLElement) => box.scrollIntoView({ block: 'nearest' });
</script>

<!-- If it was opened from the figure, it may be off screen. -->
<div class="why" {@attach intoView}>
  <ol aria-label="Causes">
    {#each shown as { link: { seq, atMs, caption, by }, i } (seq)}
      <li class={by} class:asked={i === last}>
        <button type="button" class="bare item" onclick={() => onseek(atMs, seq)}>
          <span class="at mono">{(atMs / 1000).toFixed(3)} s</span>
          <span>
            {#if by === 'waiting'}<em>later:</em>{:else if by === 'meanwhile'}<em>meanwhile:</em>{/if}
            {caption}
          </span>
        </button>
      </li>
      {#if i === 0 && folded > 1}
        <li class="folded">
          <button type="button" class="bare item" onclick={() => (isExpanded = true)}>
            <span></span>show {folded} more steps
          </button>
        </li>
      {/if}
    {/each}
  </ol>
  {#if chain.effects.length > 0}
    <h3 class="label">What it caused</h3>
    <ul>
      {#each chain.effects as { seq, atMs, caption } (seq)}
        <li>
          <button type="button" class="bare item" onclick={() => onask(seq)}>
            <span class="at mono">{(atMs / 1000).toFixed(3)} s</span>
            <span>{caption}</span>
          </button>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  li {
    position: relative;
  }
  /* The chain itself: a line down the left side, a knot for each link. */
  ol li::before {
    content: '';
    position: absolute;
    top: 0;
    bottom: 0;
    left: 5px;
    border-left: 1.5px solid var(--line);
  }
  ol li:first-child::before {
    top: 50%;
  }
  ol li.asked::before {
    bottom: 50%;
  }
  ol li.waiting::before {
    border-left-style: dashed;
  }
  ol li.folded::before {
    border-left-style: dotted;
  }
  ol li:not(.folded)::after {
    content: '';
    position: absolute;
    top: calc(50% - 4px);
    left: 2px;
    width: 5px;
    height: 5px;
    border: 1.5px solid var(--ink);
    border-radius: 50%;
    background: var(--ground);
  }
  ol li.asked::after {
    background: var(--ink);
  }
  ol li.meanwhile::after {
    border-radius: 0;
  }
  .folded button {
    color: var(--soft);
  }
  button {
    display: grid;
    grid-template-columns: 72px 1fr;
    align-items: center;
    gap: 10px;
    width: 100%;
    padding: 3px 6px 3px 18px;
    font: 15px/1.3 var(--sans);
    overflow-wrap: anywhere;
  }
  .asked button {
    font-weight: 600;
  }
  .at {
    font-size: 13px;
    font-weight: 400;
    color: var(--soft);
    text-align: right;
  }
  em {
    color: var(--soft);
  }
  h3 {
    padding: 12px 0 2px 18px;
  }
</style>
