<!-- What follows a lesson: the next one, other ways into this one, the running example, and its sources. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Prose from '../../player/Prose.svelte';
  import type { nextInCourse } from '../course/current-course.ts';
  import type { ColumnStory } from './column-story.ts';
  import ExampleInvitation from './ExampleInvitation.svelte';

  interface Props {
    story: ColumnStory;
    /** Where the reader's course goes on. */
    inCourse?: ReturnType<typeof nextInCourse>;
    /** The links that need scripts. */
    children?: Snippet;
  }
  const { story, inCourse, children }: Props = $props();
  const { next } = $derived(story);
  const note = $derived(story.column.blocks.find((block) => block.is === 'note'));
</script>

<div class="closing">
  <a class="next no-print" href={inCourse?.href ?? `./${next.id}.html`}>
    <b>{inCourse?.text ?? `Next: ${next.title}`}</b>
    <span>{inCourse ? inCourse.place : next.question}</span>
  </a>
  {@render children?.()}
  {#if story.example}<ExampleInvitation subject={story.example} />{/if}
  {#if note && 'html' in note}<div class="note say"><Prose html={note.html} /></div>{/if}
</div>
