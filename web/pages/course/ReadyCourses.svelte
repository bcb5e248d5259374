<!-- The courses on offer when the link has none. -->
<script lang="ts">
  import { readyCourses, workshopMinutes } from '../../../lessons/extras/courses.ts';
  import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';
  import Thumbnail from '../../site/Thumbnail.svelte';
  import { formatCourse } from './course.ts';
  import { describeLength, titleOf } from './entries.ts';
  import Handouts from './Handouts.svelte';
  import { courseOf } from './ready.ts';

  const { cards, oncompose }: { cards: readonly CourseCard[]; oncompose: () => void } = $props();
</script>

<h1>A course for your team.</h1>
<p class="lead">
  Send one as a link, or run it as a {workshopMinutes}-minute workshop. Each has a one-page plan and a summary to print,
  and you can change its lessons.
</p>
<div class="courses">
  {#each readyCourses as ready (ready.id)}
    {@const course = courseOf(ready)}
    <section>
      <Thumbnail name={ready.lessons[1]!.id} />
      <h2>{ready.name}</h2>
      <p class="muted">{ready.audience}<br />{describeLength(course.steps, cards)}</p>
      <ol>
        {#each course.steps as step (step.to)}<li>{titleOf(step, cards)}</li>{/each}
      </ol>
      <div>
        <a class="strong" href="#{formatCourse(course)}" aria-label="Open the course: {ready.name}">Open the course</a>
        <Handouts {ready} />
      </div>
    </section>
  {/each}
</div>
<p class="own"><button type="button" class="strong modest" onclick={oncompose}>Put your own together</button></p>

<style>
  .lead {
    max-width: 36em;
    padding: 12px 0 28px;
    color: var(--soft);
  }
  .courses {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(260px, 100%), 1fr));
    column-gap: 44px;
  }
  section {
    display: grid;
    grid-row: span 5;
    grid-template-rows: subgrid;
    padding-bottom: 28px;
  }
  section > :global(.poster),
  h2 {
    grid-area: auto;
  }
  h2 {
    padding: 14px 0 4px;
    font-size: 24px;
    font-weight: 620;
  }
  ol {
    padding: 12px 0 14px 1.3em;
    font-size: 17px;
    line-height: 1.3;
    list-style: decimal;
  }
  li {
    padding-bottom: 6px;
  }
  .own {
    padding: 28px 0 64px;
    border-top: 1px solid var(--hair);
  }
</style>
