<!-- Search results: keywords find lessons, a log line is explained, and sentences are run. -->
<script lang="ts">
  import { entries } from 'zootrope:search';
  import Thumbnail from '../site/Thumbnail.svelte';
  import type { LogAnswer } from './answer-log.ts';
  import { isInManual } from './is-in-manual.ts';
  import { type ManualSearch, mergeResults } from './merge-results.ts';
  import { queryKind } from './query-kind.ts';
  import QuotedErrors from './QuotedErrors.svelte';
  import { createSearch } from './search.ts';

  interface Props {
    text: string;
    hasPictures: boolean;
    /** Undefined until it has loaded. */
    searchManual: ManualSearch | undefined;
  }

  const { text, hasPictures, searchManual }: Props = $props();
  const search = createSearch(entries);
  const kind = $derived(queryKind(text));
  let answer = $state.raw<LogAnswer>();
  /** A line that only looks like a sentence of a run, such as “my service calls the API 3 times”, is searched for as well. */
  let hasMistake = $state(false);
  const isRun = $derived(kind === 'run' && (!hasMistake || text.includes('\n')));
  const ranked = $derived.by(() => {
    if (text.length < 2 || isRun) return { entries: [], fits: false };
    return searchManual ? mergeResults(search(text), searchManual(text), isInManual()) : search(text);
  });
  const fits = $derived(ranked.fits || (answer !== undefined && answer.lessons.length > 0));
  const found = $derived.by(() => {
    const all = [...new Set([...(answer?.lessons ?? []), ...ranked.entries])];
    if (!answer?.isDiagnosis) return all;
    const files = entries.find(({ href }) => href === './incident.html')!;
    return [...(fits ? all : []).filter((entry) => entry !== files).slice(0, 2), files];
  });

  $effect(() => {
    const log = text;
    if (kind === 'run' || (kind === 'words' && !log.trim().includes('\n'))) answer = undefined;
    else
      void import('./answer-log.ts').then(({ answerLog }) => {
        if (log === text) answer = answerLog(log, entries);
      });
  });
</script>

<div role="status">
  {#if answer?.says !== undefined}<p class="meaning">{answer.says}</p>{/if}
  {#if answer?.errors}<QuotedErrors {...answer.errors} />{/if}
  {#if found.length > 0 && !fits && !answer?.isDiagnosis && kind !== 'run'}
    <p>{isInManual() ? 'Nothing' : 'No lesson'} fits this closely. These share some of its words:</p>
  {:else if found.length > 0}
    <p class="unseen">{found.length} found</p>
  {:else if text.length > 1 && kind !== 'run'}
    <p>No results. Describe what you saw, such as “job ran twice”.</p>
  {/if}
</div>
{#if found.length > 0}
  <ol class="found" aria-label="Found">
    {#each found as { title, question, place, href, thumbnail } (href)}
      <li>
        <a class="row" {href}>
          {#if hasPictures}<span class="picture">
              {#if thumbnail}<Thumbnail name={thumbnail} />{/if}
            </span>{/if}
          <span class="words"><b>{title}</b> {question}</span>
          <small>
            {#each place.split(/(?<=\/)/) as part, at (at)}{part}<wbr />{/each}
          </small>
        </a>
      </li>
    {/each}
  </ol>
{/if}
{#if kind === 'run'}
  {#await import('./TextRun.svelte') then { default: TextRun }}
    <div class="found"><TextRun {text} onread={(isValid) => (hasMistake = !isValid)} /></div>
  {/await}
{/if}
{#if !fits && text.length > 1 && kind === 'words' && !isInManual()}
  <p class="offer">
    Is it a race in your own system? <a class="link" href="./write-design.html">Write it as a design</a>, and Zootrope
    searches for what breaks it.
  </p>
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
  .offer {
    padding-top: 12px;
    color: var(--soft);
    font-size: 16px;
  }
  .offer a {
    color: var(--ink);
  }
  .row {
    gap: 16px;
    min-height: 44px;
    padding: 4px 0;
    text-decoration: none;
  }
  .words {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
    color: var(--soft);
    font-size: 15px;
    line-height: 1.3;
  }
  b {
    display: block;
    color: var(--ink);
    font-size: 17px;
    font-weight: 560;
  }
  a:hover b {
    text-decoration: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
  small {
    max-width: 30%;
    color: var(--soft);
    font: 14px/1.3 var(--sans);
    text-align: right;
  }
  .picture {
    flex: none;
    width: 80px;
  }
  .picture :global(.poster) {
    padding: 3px;
    border-radius: 8px;
  }
  @media (max-width: 700px) {
    .row {
      gap: 12px;
    }
    b,
    p {
      font-size: 16px;
    }
    .picture {
      width: 64px;
    }
    small {
      max-width: 76px;
      font-size: 13px;
      overflow-wrap: anywhere;
    }
    .picture:has(:global(.poster)) ~ small {
      display: none;
    }
  }
</style>
