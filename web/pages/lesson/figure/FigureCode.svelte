<!-- A figure's code: the whole listing where that fits, and otherwise its changed, guilty or running lines, with a way to the rest. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clamp } from '../../../../core/pictures/stage/paint/scene.ts';
  import type { CodeRow } from '../../../player/code/code-rows.ts';
  import Listing from '../../../player/code/Listing.svelte';
  import { columnEm } from '../../../player/code/programs.ts';
  import { excerptOf } from './excerpt.ts';
  import { roomBeside } from './room.ts';

  interface Props {
    /** @returns the rows of each program, with the program to prefer first. */
    programsAt: (columns: number) => readonly (readonly CodeRow[])[];
    /** It changes whenever the whole listing may have another height. */
    listing: string;
    roomPx: number;
    /** Otherwise, nothing shows until the reader asks for it. */
    isListed?: boolean;
    /** The reader chooses among several listings, and none of them may move anything. */
    isDiff?: boolean;
    /** Reports that some changed lines have no room. */
    isCut?: boolean;
    /** The whole listing. It gets the number of rows that there is room for. */
    children: Snippet<[roomRows: number]>;
  }
  let { programsAt, listing, roomPx, isListed = true, isDiff = false, isCut = $bindable(), children }: Props = $props();
  /** A listing of this many rows is shown whole, even at the drawing's cost. */
  const shortRows = 8;
  const isWide = $derived(roomBeside.current);
  const rowPx = $derived(isWide ? 20 : 17);
  const paddingPx = 10;
  const toggleRows = 2;
  /** A phone gives a fix all the rows that it has room for, and the running line only a few. */
  const lines = $derived.by(() => {
    const rows = Math.floor((roomPx - paddingPx) / rowPx);
    if (isWide) return Math.max(3, rows - toggleRows);
    return isDiff ? clamp(rows, 3, 8) : clamp(rows - 2, 3, 5);
  });
  const excerptPx = $derived(lines * rowPx + paddingPx);
  const mostPx = $derived(isDiff && !isWide ? excerptPx : Math.max(roomPx, shortRows * rowPx + paddingPx));

  let width = $state(0);
  let whole = $state<HTMLElement>();
  let isOpen = $state(false);
  let measured = $state.raw({ layout: '', px: 0 });
  const layout = $derived(`${listing} ${width} ${roomPx}`);
  const fits = $derived(isListed && (measured.layout !== layout || measured.px <= mostPx));
  const excerpt = $derived.by(() => {
    if (fits || isOpen || !isListed) return undefined;
    const columns = Math.max(20, (width - 40) / (13 * columnEm));
    return excerptOf(programsAt(columns), lines, columns);
  });

  // Each new listing is laid out whole first. If it is too tall, it goes again before the browser has painted it.
  $effect(() => {
    if (whole && width > 0 && measured.layout !== layout) measured = { layout, px: whole.offsetHeight };
  });
  $effect(() => {
    isCut = excerpt?.isCut;
  });
</script>

<div class="code" style:--code-row="{rowPx}px" bind:clientWidth={width}>
  <div class="rows" style:min-height={isListed && (!fits || (isDiff && !isWide)) ? `${excerptPx}px` : undefined}>
    {#if excerpt}
      <div class="excerpt" role="group" aria-label="Code">
        {#each excerpt.groups as rows, at (at)}<Listing {rows} seats={1} />{/each}
      </div>
    {:else if fits || isOpen}<div bind:this={whole}>{@render children(isWide && !isOpen ? lines : Infinity)}</div>{/if}
  </div>
  {#if !fits || isOpen}
    <button type="button" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
      <span>{isOpen ? 'Hide' : isListed ? 'All' : 'Show'} the code</span>
    </button>
  {/if}
</div>

<style>
  .code {
    --code-size: 13px;
    --gap: 8px;
  }
  .rows {
    display: grid;
    align-content: center;
    border-radius: 8px;
    background: var(--wash);
  }
  .rows :global(.code-panel) {
    border: 0;
  }
  .excerpt {
    padding-block: 2px;
  }
  /* Lines have been left out here. */
  .excerpt > :global(* + *) {
    margin-top: -2px;
    border-top: 2px dashed var(--soft);
  }
  button {
    height: 40px;
    padding-inline: 8px;
    color: var(--soft);
    font-size: 14px;
    text-decoration-line: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
    touch-action: manipulation;
  }
  /* It sits on the line between the evidence and the words, so that it takes no room from the drawing. */
  @media (width < 980px) {
    button {
      position: absolute;
      z-index: 1;
      inset: auto 4px -20px auto;
      font-size: 13px;
      text-decoration: none;
    }
    span {
      display: block;
      border-radius: 9px;
      padding-inline: 8px;
      background: var(--panel);
      box-shadow: inset 0 0 0 1px var(--line);
      line-height: 18px;
    }
  }
</style>
