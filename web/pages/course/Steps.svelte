<!-- A course's steps and the reader's progress. Printed, it is a handout with every URL. -->
<script lang="ts">
  import { writeStored, readStored, seenOf } from '../../storage/storage.ts';
  import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';
  import Thumbnail from '../../site/Thumbnail.svelte';
  import { formatCourse, stepLink, type Course } from './course.ts';
  import { cardForStep, hostOf, describeLength, titleOf } from './entries.ts';
  import Handouts from './Handouts.svelte';
  import { readyCourseIn } from './ready.ts';

  interface Props {
    cards: readonly CourseCard[];
    course: Course;
    onchange: () => void;
  }
  const { cards, course, onchange }: Props = $props();
  /** Read again whenever the reader comes back, since they may have made progress. */
  let steps = $derived(withProgress());

  function withProgress() {
    return course.steps.map((step) => {
      const card = cardForStep(step.to, cards);
      const beats = card?.beats.length ?? 0;
      const seen = card && beats > 0 ? seenOf(card.id, card.beats) : 0;
      // A page or a link has no beats: it counts as done once it has been opened from here.
      const isDone = beats > 0 ? seen >= beats : readStored(`opened:${step.to}`) !== null;
      return { step, card, beats, seen, isDone, href: stepLink(step, course) };
    });
  }

  const ready = $derived(readyCourseIn(course));
  const next = $derived(steps.find(({ isDone }) => !isDone) ?? steps[0]);
  const hasStarted = $derived(steps.some(({ seen, isDone }) => seen > 0 || isDone));

  const inFull = (link: string) => new URL(link, location.href).href;

  function open({ step, beats }: (typeof steps)[number]): void {
    if (beats === 0) writeStored(`opened:${step.to}`, '1');
  }
</script>

<svelte:window onpageshow={() => (steps = withProgress())} onfocus={() => (steps = withProgress())} />

<section class="path">
  <div>
    <h1>{course.name === '' ? 'Your course' : course.name}</h1>
    <p>{describeLength(course.steps, cards)}</p>
    {#if next}
      {@const host = hostOf(next.step.to)}
      <a class="strong no-print" href={next.href} rel="noreferrer" onclick={() => open(next)}>
        {hasStarted ? 'Go on' : 'Begin'}
      </a>
      {#if host}<p class="no-print">Opens {host}</p>{/if}
    {/if}
    <button type="button" class="quiet no-print" onclick={onchange}>Change this course</button>
    {#if ready}<Handouts {ready} />{/if}
  </div>
  <ol>
    {#each steps as entry, at (at)}
      {@const { step, href, card, seen, beats, isDone } = entry}
      <li>
        <a {href} rel="noreferrer" onclick={() => open(entry)}>
          {#if card === undefined}
            <span class="poster host"><span>{hostOf(step.to)} <span aria-hidden="true">↗</span></span></span>
          {:else}
            <Thumbnail name={card.thumbnail} />
          {/if}
          <span class="seen no-print">
            {#if seen > 0}
              <i class="unseen">{seen} of {beats} seen.</i>
              {#each { length: beats }, beat}<i class:was={beat < seen}></i>{/each}
            {:else if isDone}
              <i class="unseen">Opened.</i><i class="was"></i>
            {/if}
          </span>
          <h2>
            {at + 1}. {titleOf(step, cards)}
            {#if card}<small>{card.question}</small>{/if}
          </h2>
        </a>
        {#if step.note}<p class="note">{step.note}</p>{/if}
        <p class="address">{inFull(stepLink(step))}</p>
      </li>
    {/each}
  </ol>
  <p class="address">The whole course: {inFull(`#${formatCourse(course)}`)}</p>
</section>

<style>
  .path {
    overflow-wrap: anywhere;
  }
  .path h1 {
    font-size: 36px;
  }
  .strong {
    margin-top: 24px;
  }
  .host > span {
    display: grid;
    grid-auto-flow: column;
    place-content: center;
    gap: 6px;
    height: 100%;
    font: 16px/1.2 var(--sans);
  }
  small {
    display: block;
    padding-top: 2px;
    color: var(--soft);
    font: 15px/1.3 var(--sans);
  }
  .note {
    padding-top: 6px;
    color: var(--soft);
    font-size: 17px;
    line-height: 1.4;
  }
  .address {
    display: none;
    padding-top: 4pt;
    font: 10pt/1.35 var(--sans);
  }
  @media (max-width: 700px), print {
    .path h1 {
      font-size: 28px;
    }
    .strong {
      margin: 12px 16px 8px 0;
    }
    .host > span {
      font-size: 13px;
    }
    .note {
      padding: 0 0 12px;
      font-size: 16px;
    }
  }
  @media print {
    :global(body > header) {
      display: none !important;
    }
    li {
      padding-bottom: 8pt;
      break-inside: avoid;
    }
    .note {
      padding: 0;
      color: var(--ink);
    }
    .address {
      display: block;
    }
    ol + .address {
      padding-top: 12pt;
      border-top: 1px solid var(--line);
    }
  }
</style>
