<!-- The page header: the site, the lesson, its course or primer, and a link to Explore. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Story } from '../../../lessons/kit/story/story.ts';
  import { type CurrentCourse, currentCourse } from '../course/current-course.ts';

  interface Props {
    title: string;
    explore: string;
    /** The address of the lesson as one page. */
    page?: string;
    primer?: Story['primer'];
  }
  const { title, explore, page, primer }: Props = $props();
  let course = $state.raw<CurrentCourse>();
  // The prerendered page has no address.
  onMount(() => void (course = currentCourse()));
</script>

<header class="row">
  <a class="name" href="./">Zootrope</a>
  <h1>{title}</h1>
  {#if course}<a class="course link" href={course.href}><span>Course: {course.label}</span></a>
  {:else if primer}<a class="course link" href="./{primer.id}.html"><span>Primer: {primer.title}</span></a>{/if}
  <a class="explore" href={explore} aria-label="Explore this run">Explore<span>&nbsp;this run</span></a>
  {#if page}<a class="whole" href={page}>One page</a>{/if}
  <button type="button" id="search">Search</button>
  <button type="button" id="theme"><span class="to-dark">Dark</span><span class="to-light">Light</span></button>
</header>

<style>
  header {
    gap: 26px;
    padding: 0 var(--edge);
  }
  h1 {
    font: inherit;
  }
  .course {
    min-width: 0;
  }
  .course span {
    overflow: hidden;
    line-height: 1.5;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .explore {
    margin-left: auto;
  }
  @media (max-width: 700px) {
    header {
      gap: 12px;
      font-size: 13px;
      white-space: nowrap;
    }
    .course,
    .explore:has(+ .whole) span {
      display: none;
    }
    h1 {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
