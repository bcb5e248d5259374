<!-- The eight fallacies, each with a figure and a switch that makes it false. The switches are kept in the browser. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { fallacies } from '../../../lessons/extras/fallacies.ts';
  import { glossary } from '../../../lessons/kit/story/glossary.ts';
  import Prose from '../../player/Prose.svelte';
  import { readStored, writeStored } from '../../storage/storage.ts';

  interface Props {
    lessonTitles: Readonly<Record<string, string>>;
    /** Each figure's first frame as HTML, which shows until the simulator has loaded. */
    stills: readonly string[];
  }
  const { lessonTitles, stills }: Props = $props();
  let crossed = $state.raw<number[]>([]);
  // The prerendered page has no storage.
  onMount(() => void (crossed = readStored('bitten')?.match(/\d+/g)?.map(Number) ?? []));

  /** The simulator loads when the first figure comes into view. */
  const seen = $state<boolean[]>([]);

  const noticing = (at: number) => (element: Element) => {
    const observer = new IntersectionObserver((entries) => (seen[at] ||= entries.at(-1)!.isIntersecting), {
      threshold: 0.5,
    });
    observer.observe(element);
    return () => observer.disconnect();
  };

  function toggle(at: number): void {
    crossed = crossed.includes(at) ? crossed.filter((other) => other !== at) : [...crossed, at];
    writeStored('bitten', crossed.join(','));
  }
</script>

{#snippet still(at: number)}
  {#if crossed.includes(at)}<p class="loading-notice">Simulating…</p>
  {:else}<div class="still" aria-hidden="true"><Prose html={stills[at]!} /></div>{/if}
{/snippet}

<main>
  <h1>The eight fallacies of distributed computing</h1>
  <p class="muted">
    From L. Peter Deutsch and others at Sun Microsystems; James Gosling added the eighth. Flip a switch to make one
    false.
  </p>
  <ol>
    {#each fallacies as { id, believed, rebuttal, fault, captions, remedy, lesson, terms }, at (id)}
      {@const isFalse = crossed.includes(at)}
      <li {id}>
        <h2 class:crossed={isFalse}>{believed}</h2>
        <p>{rebuttal}</p>
        <div {@attach noticing(at)}>
          {#if seen[at]}
            {#await import('./FallacyFigure.svelte')}
              {@render still(at)}
            {:then { default: FallacyFigure }}
              {#key isFalse}<FallacyFigure {id} {isFalse} />{/key}
            {:catch}
              The figure didn’t load. Check your connection, and reload the page.
            {/await}
          {:else}
            {@render still(at)}
          {/if}
        </div>
        <button type="button" class="row" role="switch" aria-checked={isFalse} onclick={() => toggle(at)}>
          {fault}
        </button>
        <p aria-live="polite">{captions[Number(isFalse)]}</p>
        <p class="remedy"><b>What to do:</b> {remedy}</p>
        <p class="wrap muted">
          <a class="row" href="./{lesson}.html">Lesson: {lessonTitles[lesson]}</a>
          {#each terms as id (id)}<a class="row" href="./explore.html#/glossary/{id}">{glossary[id].term}</a>{/each}
        </p>
      </li>
    {/each}
  </ol>
</main>

<style>
  main {
    max-width: calc(680px + 2 * var(--edge));
    padding-block: 24px 80px;
    font-size: 17px;
  }
  h1 {
    padding-bottom: 12px;
  }
  li {
    padding-top: 48px;
    break-inside: avoid;
  }
  h2 {
    font-size: 21px;
  }
  .crossed {
    text-decoration: line-through;
    text-decoration-thickness: 2px;
  }
  .still {
    height: 100%;
  }
  li > div {
    height: 220px;
    margin-top: 14px;
    font-family: var(--sans);
  }
  button {
    gap: 10px;
    /* The transport stands beside it. */
    max-width: calc(100% - 124px);
    height: 48px;
    border: 0;
    padding: 0;
    background: none;
    color: inherit;
    font: 600 16px/1.15 var(--sans);
    text-align: left;
  }
  button::before {
    content: '';
    flex: none;
    width: 42px;
    height: 24px;
    border-radius: 12px;
    background: radial-gradient(circle, var(--ground) 8px, transparent 9px) left / 24px no-repeat var(--soft);
    forced-color-adjust: none;
  }
  [aria-checked='true']::before {
    background-color: var(--ink);
    background-position: right;
  }
  .remedy {
    margin-top: 10px;
  }
  .wrap {
    column-gap: 18px;
  }
  a {
    min-width: 40px;
    min-height: 40px;
    color: var(--ink);
    text-decoration: underline;
    text-decoration-color: var(--line);
  }
</style>
