<!-- The eight fallacies, each with a figure and a switch that makes it false. The switches are kept in the browser. -->
<script lang="ts">
  import { lessonTitles } from 'zootrope:lesson-titles';
  import { stageLooks } from '../../../core/frame/stage/looks.ts';
  import { fallacies } from '../../../lessons/extras/fallacies.ts';
  import { glossary } from '../../../lessons/kit/story/glossary.ts';
  import { readStored, writeStored } from '../../storage/storage.ts';

  let crossed = $state.raw(readStored('bitten')?.match(/\d+/g)?.map(Number) ?? []);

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

<svelte:head><svelte:element this={'style'}>{stageLooks}</svelte:element></svelte:head>

<h2>The eight fallacies of distributed computing</h2>
<p class="muted">
  From L. Peter Deutsch and others at Sun Microsystems; James Gosling added the eighth. Flip a switch to make one false.
</p>
<ol>
  {#each fallacies as { id, believed, rebuttal, fault, captions, remedy, lesson, terms }, at (id)}
    {@const isFalse = crossed.includes(at)}
    <li {id}>
      <h3 class:crossed={isFalse}>{believed}</h3>
      <p>{rebuttal}</p>
      <div {@attach noticing(at)}>
        {#if seen[at]}
          {#await import('./FallacyFigure.svelte') then { default: FallacyFigure }}
            {#key isFalse}<FallacyFigure {id} {isFalse} />{/key}
          {:catch}
            The figure didn’t load. Check your connection, and reload the page.
          {/await}
        {/if}
      </div>
      <button type="button" class="row" role="switch" aria-checked={isFalse} onclick={() => toggle(at)}>{fault}</button>
      <p aria-live="polite">{captions[Number(isFalse)]}</p>
      <p class="remedy"><b>What to do:</b> {remedy}</p>
      <p class="wrap muted">
        <a class="row" href="./{lesson}.html">Lesson: {lessonTitles[lesson]}</a>
        {#each terms as id (id)}<a class="row" href="./explore.html#/glossary/{id}">{glossary[id].term}</a>{/each}
      </p>
    </li>
  {/each}
</ol>

<style>
  h2 {
    padding-bottom: 6px;
    font-size: 26px;
    line-height: 1.2;
  }
  ol {
    padding: 0;
    list-style: none;
  }
  li {
    max-width: 680px;
    padding-top: 48px;
    break-inside: avoid;
  }
  h3 {
    font-size: 21px;
  }
  .crossed {
    text-decoration: line-through;
    text-decoration-thickness: 2px;
  }
  div {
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
