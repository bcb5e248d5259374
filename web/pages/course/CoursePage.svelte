<!-- Shows the course in the page's link, or edits it. Without one, it offers the ready courses. -->
<script lang="ts">
  import { stageLooks } from '../../../core/pictures/stage/paint/looks.ts';
  import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';
  import { formatCourse, lessonOfStep, parseCourse, type Course } from './course.ts';
  import { isKnown } from './entries.ts';
  import Composer from './Composer.svelte';
  import ReadyCourses from './ReadyCourses.svelte';
  import Steps from './Steps.svelte';

  const { cards }: { cards: readonly CourseCard[] } = $props();
  let course = $state.raw(parseCourse(location.hash));
  let isComposing = $state(isDraft(parseCourse(location.hash)));
  const unknown = $derived(course.steps.flatMap(({ to }) => (isKnown(to, cards) ? [] : [lessonOfStep(to) ?? to])));
  const known = $derived({ ...course, steps: course.steps.filter(({ to }) => isKnown(to, cards)) });

  function isDraft({ name, steps }: Course): boolean {
    return name !== '' && steps.length === 0;
  }

  function follow(): void {
    course = parseCourse(location.hash);
    isComposing = isDraft(course);
    scrollTo(0, 0);
  }

  function compose(): void {
    isComposing = true;
    scrollTo(0, 0);
  }

  function change(changed: Course): void {
    course = changed;
    history.replaceState(null, '', `#${formatCourse(changed)}`);
  }
</script>

<svelte:window onhashchange={follow} />
<svelte:head>
  <title>{course.name === '' ? 'A course' : course.name} · Zootrope</title><svelte:element this={'style'}>
    {stageLooks}
  </svelte:element>
</svelte:head>

{#if unknown.length > 0}
  <p role="alert">This site has no lesson “{unknown.join('”, “')}”. The others are here.</p>
{/if}
{#if isComposing}
  <Composer {cards} course={known} onchange={change} ondone={() => (isComposing = false)} />
{:else if course.steps.length === 0}
  <ReadyCourses {cards} oncompose={compose} />
{:else}
  <Steps {cards} course={known} onchange={compose} />
{/if}

<style>
  p {
    padding: 12px 0;
    color: var(--violated-ink);
    overflow-wrap: anywhere;
  }
</style>
