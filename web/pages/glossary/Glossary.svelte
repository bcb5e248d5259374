<!-- The glossary: each term as the lessons use it, next to a run that shows it. -->
<script lang="ts">
  import { drawn } from 'zootrope:glossary';
  import { looks } from '../../../core/pictures/shapes/looks.ts';
  import { glossary } from '../../../lessons/kit/story/glossary.ts';

  interface Props {
    /** The term that the link names, if any. */
    term: string | null;
  }
  const { term }: Props = $props();
  const terms = Object.entries(glossary).sort(([, a], [, b]) => a.term.localeCompare(b.term, 'en'));
  let asked: HTMLElement | undefined;
  function scrollTo(element: HTMLElement): void {
    asked = element;
    element.scrollIntoView({ block: 'center' });
  }
</script>

<svelte:head><svelte:element this={'style'}>{looks}</svelte:element></svelte:head>

{#snippet indexLink(id: string, text: string)}
  <!-- A link to the current address doesn't navigate, so it has to scroll by itself. -->
  <a class="row link" href="./explore.html#/glossary/{id}" onclick={() => id === term && asked?.scrollIntoView()}>
    {text}
  </a>
{/snippet}

<main>
  <h1>Glossary</h1>
  <nav aria-label="Terms">
    {#each terms as [id, { term: word }] (id)}{@render indexLink(id, word)}{/each}
    <a class="row link" href="./fallacies.html">The eight fallacies</a>
  </nav>
  <dl>
    {#each terms as [id, { term: word, definition }] (id)}
      {@const { drawing, width, height, caption, href, lesson } = drawn[id]!}
      <div class:asked={id === term} {@attach id === term && scrollTo}>
        <dt><a class="row" href="./explore.html#/glossary/{id}">{word}</a></dt>
        <dd>{definition}</dd>
        <dd class="figure">
          <!-- eslint-disable-next-line svelte/no-at-html-tags -- drawn when the site was built -->
          <svg {width} {height} viewBox="0 0 {width} {height}" aria-hidden="true">{@html drawing}</svg>
        </dd>
        <dd class="run muted">
          {caption}
          <span class="wrap">
            <a class="row" {href}>Explore this run</a>
            {#if lesson}<a class="row" href="./{lesson.id}.html">Lesson: {lesson.title}</a>{/if}
          </span>
        </dd>
      </div>
    {/each}
  </dl>
</main>

<style>
  main {
    max-width: 900px;
    margin: 0 auto;
    padding: 40px 28px 80px;
    font-size: 17px;
  }
  h1 {
    padding: 0 16px 16px;
    font-size: 34px;
  }
  nav {
    display: block;
    columns: 140px;
    column-gap: 16px;
    padding: 0 16px 28px;
    font: 16px/1.2 var(--sans);
  }
  .wrap {
    column-gap: 24px;
  }
  dl {
    margin: 0;
  }
  div {
    display: grid;
    grid-template: auto auto 1fr / minmax(0, 1fr) auto;
    gap: 0 48px;
    padding: 16px;
    border-top: 1px solid var(--hair);
    break-inside: avoid;
  }
  .asked {
    background: var(--wash);
  }
  a {
    width: fit-content;
    min-width: 40px;
    min-height: 40px;
    break-inside: avoid;
  }
  dt a {
    font-size: 21px;
    font-weight: 700;
    text-decoration: none;
  }
  .figure {
    grid-area: 1 / 2 / 4;
    padding-top: 8px;
  }
  svg {
    display: block;
    max-width: 100%;
    height: auto;
  }
  .run {
    padding-top: 10px;
  }
  .run a {
    color: var(--ink);
    text-decoration: underline;
    text-decoration-color: var(--line);
  }
  @media (max-width: 719px) {
    main {
      padding: 24px 0 60px;
    }
    div {
      display: block;
    }
  }
</style>
