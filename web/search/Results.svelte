<!-- Search results: keywords find lessons, a log line is explained, and sentences are run. -->
<script lang="ts">
  import type { Lesson } from '../../lessons/kit/lesson.ts';
  import { entries } from 'zootrope:search';
  import { queryKind } from './query-kind.ts';
  import { createSearch } from './search.ts';

  const { text }: { text: string } = $props();
  const search = createSearch(entries);
  const kind = $derived(queryKind(text));
  let meaning = $state<string>();
  const found = $derived.by(() => {
    if (text.length < 2 || kind === 'run') return [];
    const ranked = search(text);
    if (meaning === undefined) return ranked;
    const files = entries.find(({ href }) => href === './incident.html')!;
    return [...ranked.filter((entry) => entry !== files).slice(0, 2), files];
  });

  const logReaders = import.meta.glob<NonNullable<Lesson['readLog']>>('../../lessons/*/read-log.ts', {
    import: 'readLog',
  });

  $effect(() => {
    const log = text;
    if (kind !== 'log') meaning = undefined;
    else
      void Promise.all(Object.values(logReaders).map((load) => load())).then((readers) => {
        if (log === text) meaning = readers.map((readLog) => readLog(log)).find(Boolean)?.says;
      });
  });

  /** Copies the picture from the lesson's card, if the page has one. */
  const posterOf = (href: string) => (poster: HTMLElement) => {
    const svg = document.querySelector(`a[data-card][href="${href}"] svg`);
    poster.replaceChildren(...(svg ? [svg.cloneNode(true)] : []));
  };
</script>

<div role="status">
  {#if meaning !== undefined}
    <p class="meaning">{meaning}</p>
  {:else if found.length > 0}
    <p class="unseen">{found.length} found</p>
  {:else if text.length > 1 && kind !== 'run'}
    <p>No results. Describe what you saw, such as “job ran twice”.</p>
  {/if}
</div>
{#if kind === 'run'}
  {#await import('./TextRun.svelte') then { default: TextRun }}<div class="found"><TextRun {text} /></div>{/await}
{:else if found.length > 0}
  <ol class="found" aria-label="Found">
    {#each found as { title, place, href } (href)}
      <li>
        <a class="row" {href}
          ><span class="picture" {@attach posterOf(href)}></span><b>{title}</b> <small>{place}</small></a
        >
      </li>
    {/each}
  </ol>
{/if}

<style>
  p {
    padding: 6px 0 12px;
    font-size: 18px;
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  .meaning {
    font-weight: 560;
  }
  a {
    gap: 16px;
    min-height: 44px;
    padding: 4px 0;
    text-decoration: none;
  }
  b {
    flex: 1;
    font-size: 17px;
    font-weight: 560;
    line-height: 1.3;
  }
  a:hover b {
    text-decoration: underline var(--line);
    text-underline-offset: 3px;
  }
  small {
    color: var(--soft);
    font: 14px/1.3 var(--sans);
  }
  .picture {
    display: var(--pictures, none);
    flex: none;
    width: 104px;
    padding: 6px 8px;
    border-radius: 8px;
  }
  .picture:not(:empty) {
    background: var(--panel);
    box-shadow: 0 0 0 1px var(--hair);
  }
  .picture :global(svg) {
    display: block;
  }
  @media (max-width: 700px) {
    a {
      gap: 12px;
    }
    b,
    p {
      font-size: 16px;
    }
    .picture {
      width: 88px;
    }
    small {
      max-width: 76px;
      font-size: 13px;
      text-align: right;
    }
    .picture:not(:empty) ~ small {
      display: none;
    }
  }
</style>
