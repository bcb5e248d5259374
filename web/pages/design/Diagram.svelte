<!-- A sequence diagram at the width of its column, with a button over each row. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ColumnFields } from '../../../core/authoring/design/diagram/row-fields.ts';
  import { svgFile, svgMargin } from '../../../core/pictures/shapes/in-page.ts';
  import { markupOf } from '../../../core/pictures/shapes/svg.ts';
  import { isDecisive, type Sequence } from '../../../core/pictures/sequence/sequence.ts';
  import { sequenceAtWidth } from '../../../core/pictures/sequence/sequence-drawing.ts';
  import { showSequence } from '../../../core/pictures/views/sequence.ts';
  import { keepInView } from '../../debugger/keep-in-view.ts';
  import { isTaken } from '../../player/keys.ts';
  import TransportButton from '../../player/TransportButton.svelte';
  import { download, fileNameOf } from '../../views/share/download.ts';
  import FieldValues from './FieldValues.svelte';

  interface Props {
    sequence: Sequence;
    /** For each row. */
    fields: ColumnFields[][];
    title: string;
    /** It belongs to earlier code. */
    isStale: boolean;
    /** The index of the current row. */
    step: number | undefined;
    /** The code of that row. */
    source: string | undefined;
  }
  let { sequence, fields, title, isStale, step = $bindable(), source }: Props = $props();

  /** For the row's frame, and the outcome under it. */
  const roomBelowMarked = 130;

  let width = $state(0);
  let list = $state<HTMLElement>();
  let sheet: HTMLElement;
  const heading = $derived(sequence.heading);
  /** With less room than this, the diagram scrolls sideways. */
  const leastWidth = $derived(Math.max(260, 58 * sequence.columns.length));
  const drawnWidth = $derived(Math.max(leastWidth, width - 2 * svgMargin));
  /** The heading stands above the sheet, where it can't scroll away. */
  const { drawing, names, places: rows } = $derived(sequenceAtWidth({ ...sequence, heading: undefined }, drawnWidth));
  const namesHeight = $derived(names.view.height + svgMargin);
  const { stops } = $derived(showSequence(sequence));
  const svg = $derived(markupOf(svgFile(drawing, { title })));

  const isMeasured = $derived(width > 0);

  // Typing keeps the reader's place, but a counterexample opens at the row where it goes wrong, or is now refused.
  $effect(() => {
    sheet.scrollTop = 0;
    if (heading === undefined || !isMeasured) return;
    untrack(revealMarked);
  });

  function revealMarked(): void {
    const marked =
      rows[sequence.rows.findIndex(isDecisive)] ?? rows[sequence.rows.findLastIndex(({ look }) => look === 'error')];
    if (marked)
      sheet.scrollTop = Math.min(marked.top - namesHeight, marked.bottom + roomBelowMarked - sheet.clientHeight);
  }

  const reveal = (row: HTMLElement): void => keepInView(row, sheet, namesHeight);

  export function save(): void {
    const whole = markupOf(svgFile(sequenceAtWidth(sequence, drawnWidth).drawing, { title }));
    download(`${fileNameOf(title.toLowerCase()) || 'design'}.svg`, whole, 'image/svg+xml');
  }

  /** Beyond either end, no row is current. */
  function goTo(index: number): void {
    step = rows[index] ? index : undefined;
    if (list?.contains(document.activeElement)) list.querySelectorAll('button')[index]?.focus({ preventScroll: true });
  }
  const back = () => goTo((step ?? rows.length) - 1);
  const next = () => goTo((step ?? -1) + 1);

  function onkeydown(event: KeyboardEvent): void {
    const actions: Partial<Record<string, () => void>> = {
      ArrowLeft: back,
      ArrowRight: next,
      // Elsewhere, these scroll the page.
      ...(list?.closest('figure')?.contains(document.activeElement) && {
        ArrowUp: back,
        ArrowDown: next,
        Home: () => goTo(0),
        End: () => goTo(rows.length - 1),
        Escape: () => goTo(-1),
      }),
    };
    const action = actions[event.key];
    if (!action || isTaken(event)) return;
    event.preventDefault();
    action();
  }
</script>

<svelte:window {onkeydown} />

<figure class="stack" class:stale={isStale}>
  {#if isStale}<figcaption>Out of date: the last version that ran</figcaption>{/if}
  {#if heading}<h3>{heading}</h3>{/if}
  <div class="sheet" bind:this={sheet}>
    <div class="names no-print" aria-hidden="true" style:--top="{names.view.y}px" style:--height="{namesHeight}px">
      <!-- eslint-disable-next-line svelte/no-at-html-tags -- markupOf escapes all text -->
      {@html markupOf(svgFile(names, { title: '' }))}
    </div>
    <div class="drawing" bind:clientWidth={width}>
      <!-- eslint-disable-next-line svelte/no-at-html-tags -- markupOf escapes all text -->
      {@html svg}
    </div>
    <ol class="no-print" aria-label="Steps" style:--width="{drawing.view.width + 2 * svgMargin}px" bind:this={list}>
      {#each rows as { top, bottom }, at (at)}
        <li style:top="{top + svgMargin}px" style:height="{bottom - top}px" {@attach at === step && reveal}>
          <button
            type="button"
            aria-label={stops[at]!.text}
            aria-current={at === step ? 'step' : undefined}
            tabindex={at === (step ?? 0) ? 0 : -1}
            onclick={() => goTo(at)}
          ></button>
        </li>
      {/each}
    </ol>
  </div>
  {#if step !== undefined && fields[step]?.length}<FieldValues columns={fields[step]!} />{/if}
  <div class="steps row no-print">
    <p class="muted" aria-live="polite">
      {#if step === undefined}
        Step through it, or press a row to see its line and the fields.
      {:else}
        <b>{step + 1} of {rows.length}</b>
        <span class="unseen">{stops[step]?.text}</span>
        {#if source !== undefined}· line {sequence.rows[step]?.line} <code>{source}</code>{/if}
      {/if}
    </p>
    <TransportButton icon="back" label="Back" onclick={back} />
    <TransportButton icon="step" label="Step" onclick={next} />
  </div>
</figure>

<style>
  figure {
    position: relative;
    flex: 1;
  }
  .sheet {
    position: relative;
    flex: 1 1 auto;
    overflow: auto;
    border-block: 1px solid var(--hair);
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  .drawing {
    pointer-events: none;
    transition: opacity 0.2s;
  }
  h3 {
    flex: none;
    padding-bottom: 6px;
    font: 600 15px/1.35 var(--sans);
    overflow-wrap: anywhere;
  }
  /* It lies over the drawing's own names, and takes no room. */
  .names {
    position: sticky;
    z-index: 1;
    top: 0;
    width: max-content;
    height: var(--height);
    margin-block: var(--top) calc(-1 * (var(--top) + var(--height)));
    overflow: hidden;
    background: var(--ground);
  }
  :is(.drawing, .names) :global(svg) {
    display: block;
    /* The file follows the system's theme, and the page the reader's choice. */
    color-scheme: inherit !important;
  }
  .stale :is(.drawing, .names :global(svg)) {
    opacity: 0.5;
  }
  figcaption {
    position: absolute;
    z-index: 2;
    top: -16px;
    align-self: center;
    border: 1px solid var(--line);
    border-radius: 8px;
    padding: 3px 12px;
    background: var(--ground);
    font: 600 14px/1.3 var(--sans);
  }
  li {
    position: absolute;
    width: var(--width);
    display: grid;
  }
  /* Explore gives every button a box. */
  button {
    min-height: 0;
    border: 0;
    border-radius: 0;
    background: none;
    outline-offset: -3px;
  }
  button:hover {
    background: color-mix(in srgb, var(--ink) 4%, transparent);
  }
  button[aria-current] {
    background: color-mix(in srgb, var(--calls) 11%, transparent);
    box-shadow: inset 3px 0 var(--calls);
  }
  .steps {
    flex: none;
    min-height: 44px;
  }
  p {
    flex: 1;
    min-width: 0;
  }
  code {
    display: none;
  }
  @media screen and (max-width: 900px) {
    /* With a fixed height, the fields don't move the buttons. */
    figure {
      flex: 0 1 auto;
      height: calc(100svh - 44px);
    }
    .steps {
      container: transport / inline-size;
      align-items: start;
      height: 76px;
      padding-top: 4px;
    }
    /* The editor is off the screen. */
    code {
      display: block;
      max-height: 3lh;
      overflow: hidden;
      color: var(--ink);
      font: 13px/16px var(--mono);
      overflow-wrap: anywhere;
    }
  }
</style>
