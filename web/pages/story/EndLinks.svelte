<!-- The links at the end of a story: the next lesson, and other ways into this one. -->
<script lang="ts">
  import type { Story } from '../../../lessons/kit/story/story.ts';
  import { textFragment } from '../../address/text-link.ts';
  import { copyLink } from '../../storage/clipboard.ts';
  import { nextInCourse } from '../course/current-course.ts';

  interface Props {
    story: Story;
    /** The run from “your turn” as a text, if the reader changed it. */
    ownText: string | undefined;
  }
  const { story, ownText }: Props = $props();
  const sentences = $derived(ownText ?? story.text);
  let shared = $state('Share');
  const next = $derived<{ href: string; text: string; lead?: string }>(
    nextInCourse(story.id) ?? { href: `./${story.next.id}.html`, lead: 'Next lesson', text: story.next.question },
  );

  async function share(): Promise<void> {
    if (await copyLink(new URL(`./${story.id}.html`, location.href).href)) shared = 'Link copied';
  }
</script>

<div class="row wrap">
  <a class="strong" href={next.href}>
    {#if next.lead}<small>{next.lead}</small>{/if}
    {next.text}
  </a>
  <span>
    <a class="quiet" href="./{story.id}-read.html">One page</a>
    {#if story.map}<a class="quiet spare" href="./{story.id}-map.html{location.search}">{story.map}</a>{/if}
    {#if sentences}
      <a class="quiet" href="./write.html{textFragment(sentences)}">Try it with your numbers</a>
    {/if}
    <button type="button" class="quiet" onclick={share}><span aria-live="polite">{shared}</span></button>
    <a class="quiet spare" href="#0">Again</a>
  </span>
</div>

<style>
  div {
    justify-content: space-between;
    gap: 8px 26px;
  }
  .strong {
    flex-direction: column;
    align-items: start;
    height: auto;
    min-height: 60px;
    padding: 6px 26px;
    line-height: 1.25;
    white-space: normal;
  }
  small {
    font-size: 15px;
    font-weight: 500;
    opacity: 0.8;
  }
  div > span {
    display: flex;
    gap: 26px;
  }
  @media (max-width: 600px) {
    .spare {
      display: none;
    }
  }
  @media (max-width: 900px) {
    .strong {
      flex: 1 0 100%;
      padding: 6px 16px;
      font-size: 15px;
    }
    div > span {
      flex: 1;
      /* Must also fit in the wider fallback font. */
      gap: 12px;
      justify-content: space-between;
    }
  }
</style>
