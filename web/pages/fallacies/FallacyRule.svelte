<!-- What a fallacy teaches. It would give the cure away, so it stays closed until the reader finds that or opens it. -->
<script lang="ts">
  import type { Fallacy } from '../../../lessons/extras/fallacies.ts';
  import { glossary } from '../../../lessons/kit/story/glossary.ts';

  interface Props {
    fallacy: Fallacy;
    lessonTitles: Readonly<Record<string, string>>;
    isOpen: boolean;
  }
  const { fallacy, lessonTitles, isOpen }: Props = $props();
  const { rule, limits, source, sourceLesson, lesson, relatedLesson, terms } = $derived(fallacy);
</script>

<details open={isOpen}>
  <summary>The rule</summary>
  <div class="columns">
    <div>
      <p class="rule">{rule}</p>
      <p class="wrap muted">
        {#if lesson}
          <a class="row lesson" href="./{lesson}.html">Lesson: {lessonTitles[lesson]}</a>
        {:else if relatedLesson}
          <a class="row lesson" href="./{relatedLesson}.html">A related lesson: {lessonTitles[relatedLesson]}</a>
        {:else}
          <span class="row no-lesson">We have no lesson on this cure.</span>
        {/if}
        {#if terms.length > 0}<span class="row">Glossary:</span>{/if}
        {#each terms as id (id)}<a class="row" href="./explore.html#/glossary/{id}">{glossary[id].term}</a>{/each}
      </p>
    </div>
    <div class="notes">
      <p><b>Limits.</b> {limits}</p>
      {#if source}
        <p class="source">
          {source}
          {#if sourceLesson}<a href="./{sourceLesson}.html">{lessonTitles[sourceLesson]}</a> repairs it.{/if}
        </p>
      {/if}
    </div>
  </div>
</details>

<style>
  summary {
    width: fit-content;
    color: var(--soft);
    font: 700 16px/40px var(--sans);
    cursor: pointer;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(340px, 432fr) 640fr;
    gap: 8px 48px;
  }
  .rule {
    font-size: 19px;
    font-weight: 620;
    line-height: 1.35;
  }
  .notes {
    display: grid;
    align-content: start;
    gap: 8px;
    font: 16px/1.4 var(--sans);
  }
  .source {
    color: var(--soft);
    font-size: 14px;
  }
  .wrap {
    column-gap: 18px;
  }
  .row {
    min-width: 40px;
    min-height: 40px;
  }
  a {
    color: var(--ink);
    text-decoration: underline;
    text-decoration-color: var(--line);
  }
  .no-lesson {
    width: 100%;
  }
  .lesson {
    color: var(--calls-ink);
    font-weight: 600;
  }
  @media (width <= 900px) {
    .columns {
      grid-template-columns: 100%;
    }
  }
</style>
