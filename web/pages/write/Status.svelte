<!-- The verdict, with one button. It stays in view while the reader writes. -->
<script lang="ts">
  import { textFragment } from '../../address/text-link.ts';
  import type { StatusLine } from './status.ts';

  interface Props {
    status: StatusLine | undefined;
    canUndo: boolean;
    onput: (text: string) => void;
    onundo: () => void;
    /** Opens the stage where the expectation fails. */
    onfailure: () => void;
  }
  const { status, canUndo, onput, onundo, onfailure }: Props = $props();
  const noVerdict: StatusLine = { is: 'empty', message: 'No verdict yet.' };
  /** Most answers come sooner than this, and the line would flicker if it were cleared for each of them. */
  const flickerMs = 150;
  /** Shown in grey while this text has no verdict. */
  let last = $state.raw<StatusLine>();
  $effect.pre(() => {
    if (status) return void (last = status);
    const timer = setTimeout(() => (last &&= noVerdict), flickerMs);
    return () => clearTimeout(timer);
  });
  const shown = $derived(status ?? last);
  const hasFailed = $derived(status?.is === 'untrue' && status.lead !== undefined);
  /** Loaded for the first run in which nothing goes wrong, so that it never delays a figure. */
  let WhatBreaks = $state.raw<typeof import('./WhatBreaks.svelte').default>();
  $effect(() => {
    if (status?.breakable) void import('./WhatBreaks.svelte').then((loaded) => (WhatBreaks = loaded.default));
  });
  /** How much of the window is behind a phone’s keyboard. */
  let coveredPx = $state(0);

  function keepAbove(): (() => void) | undefined {
    const view = window.visualViewport;
    if (!view) return undefined;
    const measure = () => (coveredPx = Math.max(0, Math.round(innerHeight - view.height - view.offsetTop)));
    view.addEventListener('resize', measure);
    view.addEventListener('scroll', measure);
    return () => {
      view.removeEventListener('resize', measure);
      view.removeEventListener('scroll', measure);
    };
  }
</script>

<div class="saying" class:old={!status} class:long={shown?.sentences} style:bottom="{coveredPx}px" {@attach keepAbove}>
  {#if shown}
    <h2 class={shown.is}>
      {#if shown.lead}<b>{shown.lead}</b>{/if}
      {shown.message}
    </h2>
    {#if shown.sentences !== undefined}<p>{shown.sentences}</p>{/if}
    {#each shown.notes ?? [] as note, at (at)}<div class="muted">{note}.</div>{/each}
    {#if status?.action?.note}<div class="muted">{status.action.note}</div>{/if}
    {#if status?.action || status?.breakable || status?.map || hasFailed || canUndo}
      <div class="row wrap no-print">
        {#if status?.action}
          {@const { label, text } = status.action}
          <button type="button" class="strong" onclick={() => onput(text)}>{label}</button>
        {/if}
        {#if hasFailed}<button type="button" class="quiet" onclick={onfailure}>See where it fails</button>{/if}
        {#if status?.breakable && WhatBreaks}<WhatBreaks text={status.breakable} {onput} />{/if}
        {#if status?.map}
          <a class="quiet" href="./write-map.html{textFragment(status.map.text)}">{status.map.label}</a>
        {/if}
        {#if canUndo}<button type="button" class="quiet" onclick={onundo}>Undo</button>{/if}
      </div>
    {/if}
  {/if}
</div>

<style>
  .saying {
    position: sticky;
    z-index: 2;
    min-height: 158px;
    padding: 14px 0 10px;
    background: var(--ground);
  }
  /* It would cover the story. */
  .long {
    position: static;
  }
  .saying.old :is(h2, b) {
    color: var(--soft);
  }
  h2 {
    font-size: 30px;
    font-weight: 640;
    line-height: 1.18;
    letter-spacing: -0.012em;
    text-wrap: balance;
  }
  .mistaken,
  .empty {
    font-size: clamp(18px, 2vw, 23px);
  }
  b {
    font-weight: inherit;
  }
  .true b {
    color: var(--holds-ink);
  }
  .untrue b {
    color: var(--violated-ink);
  }
  .warning b,
  .untested b {
    color: var(--waits-ink);
  }
  p {
    margin-top: 8px;
    font-size: 17px;
    line-height: 1.5;
    overflow-wrap: anywhere;
    white-space: pre-line;
    text-indent: 24px hanging each-line;
  }
  .muted {
    overflow-wrap: anywhere;
    margin-top: 8px;
  }
  .row {
    gap: 8px 20px;
    margin-top: 12px;
  }
  .strong {
    height: 44px;
    padding: 0 18px;
    font-size: 16px;
  }
  @media (max-width: 900px) {
    .saying {
      min-height: 76px;
      padding: 8px 0 6px;
    }
    h2 {
      font-size: 21px;
    }
  }
  @media print {
    .saying {
      position: static;
    }
  }
</style>
