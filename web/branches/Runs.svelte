<!-- The reader's runs as small figures; a click opens one. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import type { Timeline as Drawn } from '../../core/pictures/timeline/timeline.ts';
  import { runKey } from '../address/address.ts';
  import Timeline from '../figure/Figure.svelte';
  import { requestFigure } from '../run/runner.ts';
  import type { RunHistory } from './runs.svelte.ts';

  const { runs }: { runs: RunHistory } = $props();
  const { visit, list } = $derived(runs);

  const figures = new SvelteMap<string, Drawn | null>();
  const missing = $derived(list.find(({ address, isCurrent }) => !isCurrent && !figures.has(runKey(address))));
  const missingKey = $derived(missing && visit.loader.current ? runKey(missing.address) : '');

  $effect(() => {
    const shown = list.find(({ isCurrent }) => isCurrent);
    if (shown && visit.loader.current && !visit.drag.isActive) figures.set(runKey(shown.address), visit.found!.figure);
  });
  /** Draws them one at a time, after the current run. One that can't be drawn shows only its name. */
  $effect(() => {
    const key = missingKey;
    if (key === '') return;
    const controller = new AbortController();
    void untrack(() => requestFigure(missing!.address, controller.signal))
      .catch(() => null)
      .then((figure) => controller.signal.aborted || figures.set(key, figure));
    return () => controller.abort();
  });

  /** Up and down move between runs. Left and right are left to the page, which steps through time. */
  function walk(event: KeyboardEvent): void {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = [...(event.currentTarget as Element).querySelectorAll('button')];
    buttons[buttons.indexOf(document.activeElement as HTMLButtonElement) + step]?.focus();
  }
  function onView({ parentElement: row, offsetLeft, offsetWidth }: HTMLElement): void {
    if (row) row.scrollLeft = offsetLeft + offsetWidth - row.clientWidth + 4;
  }
</script>

{#if list.length > 1}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
  <ul class="runs no-print" aria-label="Your runs" onkeydown={walk}>
    {#each list as { address, name, isCurrent }, i (i)}
      {@const figure = isCurrent ? visit.found?.figure : figures.get(runKey(address))}
      <li {@attach isCurrent && onView}>
        <div aria-hidden="true">
          {#if figure}<div class="reduced"><Timeline figure={{ ...figure, told: [] }} title={name} isCard /></div>{/if}
        </div>
        <button
          type="button"
          class="bare capitalized"
          aria-current={isCurrent ? 'true' : undefined}
          title={name}
          onclick={() => isCurrent || visit.go({ ...address, atMs: null })}
        >
          {name}
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    position: relative;
    display: flex;
    flex: none;
    gap: 14px;
    margin-top: 8px;
    padding: 4px;
    overflow-x: auto;
    scrollbar-width: thin;
  }
  li {
    position: relative;
    flex: none;
    width: min(150px, 40vw);
    height: 80px;
  }
  /* Marks and arrows have a fixed size, and would run together in so little room. */
  .reduced {
    width: 250%;
    height: 250%;
    scale: 0.4;
    transform-origin: 0 0;
  }
  li > div {
    overflow: hidden;
    height: 58px;
    padding: 5px 7px;
    border-radius: 8px;
    background: var(--panel);
    box-shadow: 0 0 0 1px var(--hair);
  }
  li:has([aria-current], button:hover) > div {
    box-shadow: 0 0 0 1.5px var(--ink);
  }
  button {
    position: absolute;
    inset: 0;
    width: 100%;
    padding: 62px 0 0;
    overflow: hidden;
    color: var(--soft);
    text-align: left;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  [aria-current] {
    color: var(--ink);
  }
</style>
