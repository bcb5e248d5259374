<!--
  The run, next to the winning remedy as code in the reader's library. On a narrow screen the reader switches between
  them.
-->
<script lang="ts">
  import type { Snippet as Children } from 'svelte';
  import type { Snippet } from '../../../lessons/kit/story/story.ts';
  import Code from './Code.svelte';
  import { readStored, writeStored } from '../../storage/storage.ts';

  const { snippets, children }: { snippets: readonly Snippet[]; children: Children } = $props();

  /** The reader's language is remembered, so that a reader who chose Curator gets Java in the lessons on calls. */
  const languages: Readonly<Record<string, string>> = {
    kazoo: 'Python',
    Curator: 'Java',
    'zootrope/client': 'TypeScript',
  };
  const languageOf = ({ library }: Snippet): string => languages[library] ?? library;

  let chosen = $state.raw<Snippet>();
  const shown = $derived(
    chosen ?? snippets.find((snippet) => languageOf(snippet) === readStored('language')) ?? snippets[0]!,
  );

  function choose(snippet: Snippet): void {
    chosen = snippet;
    // A service, such as Redis, says nothing about the reader's language.
    if (Object.values(languages).includes(languageOf(snippet))) writeStored('language', languageOf(snippet));
  }
</script>

<div class="tomorrow" class:chosen>
  <div class="run stack">{@render children()}</div>
  <div class="libraries row" role="group" aria-label="The fix, in your library">
    <h3>The fix in</h3>
    <button type="button" class="back" aria-pressed={!chosen} onclick={() => (chosen = undefined)}>The run</button>
    {#each snippets as snippet (snippet.library)}
      <button
        type="button"
        class:own={snippet === shown}
        aria-pressed={snippet === chosen}
        onclick={() => choose(snippet)}
      >
        {snippet.library}
      </button>
    {/each}
  </div>
  <div class="code stack">
    {#key shown}<Code snippet={shown} />{/key}
  </div>
</div>

<style>
  /* Where there is room, the page's grid places the parts. */
  .tomorrow {
    display: contents;
  }
  .run,
  .code {
    min-width: 0;
  }
  .run {
    grid-area: run;
  }
  .code {
    grid-area: code;
  }
  .libraries {
    grid-area: libraries;
    gap: 20px;
    font: 500 max(15px, 0.85rem)/1 var(--sans);
    white-space: nowrap;
  }
  h3 {
    font: inherit;
    font-weight: 700;
  }
  button {
    height: 40px;
    min-width: 40px;
    color: var(--soft);
    text-align: center;
  }
  button:hover {
    color: var(--ink);
  }
  @media (min-width: 1101px) {
    .back {
      display: none;
    }
    .own {
      box-shadow: inset 0 -3px var(--ink);
      color: var(--ink);
    }
  }
  @media (max-width: 1100px) {
    .tomorrow {
      display: grid;
      flex: 1;
      grid-template: 'libraries' auto 'run' minmax(0, 1fr) / minmax(0, 1fr);
      gap: 6px;
      min-height: 0;
    }
    .libraries {
      flex-wrap: wrap;
      gap: 0 clamp(12px, 4vw, 20px);
      font-size: 15px;
    }
    [aria-pressed='true'] {
      box-shadow: inset 0 -3px var(--ink);
      color: var(--ink);
    }
    .code {
      grid-area: run;
    }
    h3,
    .chosen .run,
    .tomorrow:not(.chosen) .code {
      display: none;
    }
  }
</style>
