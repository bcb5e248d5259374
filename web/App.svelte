<!-- The header and routes of explore.html. -->
<script lang="ts">
  import { isSet } from '../lessons/extras/playground/set.ts';
  import type { Location } from './address/location.svelte.ts';
  import Problem from './pages/problem/Problem.svelte';
  import DropTrace from './pages/trace/DropTrace.svelte';
  import Share from './views/share/Share.svelte';
  import { runTitle } from '../lessons/kit/run-title.ts';

  const { here }: { here: Location } = $props();
  const run = $derived(here.address.page === 'lesson' ? here.address.run : null);
  const titles: Partial<Record<string, string>> = {
    glossary: 'Glossary · ',
    live: 'Your program · ',
    playground: 'Playground · ',
    trace: 'A trace · ',
  };
  const title = $derived(run ? `${runTitle(run.lesson, run)} · ` : (titles[here.address.page] ?? ''));
</script>

<svelte:head>
  <title>{title}Zootrope</title>
</svelte:head>

<header class="site">
  <nav aria-label="Site">
    <a class="name" href="./">Zootrope</a>
    {#if run}
      {#if isSet(run.lesson)}
        <a class="crumb" href="#/playground"><span class="unseen">Playground: </span>{run.lesson.title}</a>
      {:else}
        <a
          class="crumb"
          href="./{run.lesson.id}.html#{run.lesson.isPrimer ? run.variant.id : (run.beat ?? '')}"
          title="Back to the story"
        >
          {run.lesson.title}<span class="unseen">: back to the story</span>
        </a>
      {/if}
    {/if}
  </nav>
  <div class="tools no-print row">
    {#if run}
      <Share {here} />
    {:else}
      <a class="crumb" href="#/playground">Playground</a>
      <a class="crumb" href="#/glossary">Glossary</a>
    {/if}
    <a class="crumb manual" href="./manual.html">Manual</a>
    <button type="button" class="plain" id="openSearch">Search</button>
    <button type="button" class="plain" id="switchTheme">
      <span class="to-dark">Dark</span><span class="to-light">Light</span>
    </button>
  </div>
</header>

<DropTrace />

{#snippet loading()}<p class="loading-notice">Loading…</p>{/snippet}
{#snippet failed(what: string)}
  <Problem
    sentence="This {what} could not be loaded: there may be no network just now. Reload the page to try again."
    offer={{ text: 'See all lessons', hash: './' }}
  />
{/snippet}

{#if run}
  {#await import('./pages/explore/Explore.svelte')}
    {@render loading()}
  {:then { default: Explore }}
    {#key run.lesson.id}<Explore {run} {here} />{/key}
  {:catch}
    {@render failed('page')}
  {/await}
{:else if here.address.page === 'coming'}
  {#await here.arrive()}
    {@render loading()}
  {:catch}
    {@render failed('lesson')}
  {/await}
{:else if here.address.page === 'problem'}
  <Problem sentence={here.address.sentence} offer={here.address.offer} />
{:else if here.address.page === 'glossary'}
  {@const { term } = here.address}
  {#await import('./pages/glossary/Glossary.svelte')}
    {@render loading()}
  {:then { default: Glossary }}
    {#key term}<Glossary {term} />{/key}
  {:catch}
    {@render failed('page')}
  {/await}
{:else if here.address.page === 'trace'}
  {@const { fileKey } = here.address}
  {#await import('./pages/trace/TracePage.svelte')}
    {@render loading()}
  {:then { default: TracePage }}
    {#key fileKey}<TracePage {fileKey} />{/key}
  {:catch}
    {@render failed('page')}
  {/await}
{:else if here.address.page === 'live'}
  {@const { lock, view } = here.address}
  {#await import('./pages/live/LivePage.svelte')}
    {@render loading()}
  {:then { default: LivePage }}
    <LivePage {here} {lock} {view} />
  {:catch}
    {@render failed('page')}
  {/await}
{:else if here.address.page === 'playground'}
  {#await import('./pages/playground/Playground.svelte')}
    {@render loading()}
  {:then { default: Playground }}
    <Playground {here} wanted={here.address.set} />
  {:catch}
    {@render failed('page')}
  {/await}
{/if}

<style>
  .crumb {
    position: relative;
    padding: 0 8px;
    overflow: hidden;
    color: var(--soft);
    line-height: 40px;
    text-decoration: none;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .crumb:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .unseen {
    left: 0;
  }
  .tools {
    min-width: 0;
    margin-right: -8px;
  }
  .tools:not(:has(a:not(.manual))),
  .tools button {
    flex: none;
  }
  .tools button {
    padding: 0 8px;
    color: var(--soft);
  }
  /* A phone needs the room for the lesson's title. */
  @media (max-width: 520px) {
    .manual {
      display: none;
    }
  }
  @media (max-width: 400px) {
    .tools:has(a:not(.manual)) > * {
      padding: 0 4px;
      font-size: 14px;
    }
  }
</style>
