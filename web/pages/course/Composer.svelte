<!-- Edits a course: its name, and the order and notes of its lessons, pages and links. -->
<script lang="ts">
  import { copyLink } from '../../storage/clipboard.ts';
  import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';
  import { hostOf, describeLength, stepFrom, titleOf } from './entries.ts';
  import type { Course, CourseStep } from './course.ts';
  import Picker from './Picker.svelte';

  interface Props {
    cards: readonly CourseCard[];
    course: Course;
    onchange: (course: Course) => void;
    ondone: () => void;
  }
  const { cards, course, onchange, ondone }: Props = $props();
  const { name, steps } = $derived(course);
  const picked = $derived(steps.map(({ to }) => to));
  let pasted = $state('');
  let problem = $state('');
  /** The course whose link was copied last. */
  let copied = $state.raw<Course>();

  const setSteps = (next: Course['steps']) => onchange({ name, steps: next });
  const remove = (at: number) => setSteps(steps.toSpliced(at, 1));
  const moveUp = (at: number) => setSteps(steps.toSpliced(at - 1, 2, steps[at]!, steps[at - 1]!));
  const write = (at: number, words: Omit<CourseStep, 'to'>) => setSteps(steps.with(at, { ...steps[at]!, ...words }));

  function toggle(id: string): void {
    setSteps(picked.includes(id) ? steps.filter(({ to }) => to !== id) : [...steps, { to: id }]);
  }

  function add(event: SubmitEvent): void {
    event.preventDefault();
    const to = stepFrom(pasted.trim(), location.href, cards);
    problem = to === undefined ? 'Paste a link that begins with https:// or http:// and has no user name in it.' : '';
    if (to === undefined) return;
    pasted = '';
    setSteps([...steps, { to }]);
  }

  async function copy(): Promise<void> {
    if (await copyLink(location.href)) copied = course;
  }
</script>

<h1>Put a course together.</h1>
<p class="lead">
  Pick lessons, add your own links and notes, and send the link. The link contains the whole course; nothing is stored
  anywhere else.
</p>
<div class="both">
  <Picker {cards} {picked} ontoggle={toggle} />
  <section class="course" aria-label="The course">
    <input
      aria-label="Name of the course"
      placeholder="Give it a name"
      maxlength="80"
      value={name}
      oninput={({ currentTarget }) => onchange({ name: currentTarget.value, steps })}
    />
    <ol>
      {#each steps as step, at (at)}
        <li>
          <span>{at + 1}. {titleOf({ to: step.to }, cards)}</span>
          <button type="button" disabled={at === 0} aria-label="Move {at + 1} up" onclick={() => moveUp(at)}>↑</button>
          <button type="button" aria-label="Remove {at + 1}" onclick={() => remove(at)}>×</button>
          {#if hostOf(step.to)}
            <input
              aria-label="Title of {at + 1}"
              placeholder="Give it a title"
              maxlength="80"
              value={step.title ?? ''}
              oninput={({ currentTarget }) => write(at, { title: currentTarget.value })}
            />
          {/if}
          <input
            aria-label="Note on {at + 1}"
            placeholder="Add a note"
            maxlength="240"
            value={step.note ?? ''}
            oninput={({ currentTarget }) => write(at, { note: currentTarget.value })}
          />
        </li>
      {:else}
        <li class="empty">The lessons you pick appear here.</li>
      {/each}
    </ol>
    <form onsubmit={add}>
      <input aria-label="Link to add" placeholder="Paste a link: a run, your runbook" bind:value={pasted} />
      <button class="quiet">Add</button>
    </form>
    <p class="problem" role="status">{problem}</p>
    <p class="length" aria-live="polite">{steps.length > 0 ? describeLength(steps, cards) : ''}</p>
    {#if steps.length > 0}
      <button type="button" class="strong" onclick={copy}>
        <span aria-live="polite">{copied === course ? 'Link copied' : 'Copy the link'}</span>
      </button>
      <button type="button" class="quiet" onclick={ondone}>See it as others will</button>
    {/if}
  </section>
</div>

<style>
  .lead {
    max-width: 36em;
    padding: 12px 0 32px;
    color: var(--soft);
  }
  .both {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: 76px;
    padding-bottom: 64px;
  }
  .course {
    position: sticky;
    top: 20px;
    align-self: start;
  }
  input {
    flex: 1;
    width: 100%;
    min-width: 0;
    height: 48px;
    padding: 0 14px;
    border: 0;
    border-radius: 8px;
    background: var(--wash);
    color: inherit;
    font: 17px var(--sans);
  }
  ::placeholder {
    color: var(--soft);
  }
  ol {
    padding: 14px 0;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
    min-height: 44px;
    padding-bottom: 10px;
    font-size: 18px;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  li input {
    grid-column: 1 / -1;
    height: 40px;
    padding: 0;
    border-bottom: 1px solid var(--line);
    border-radius: 0;
    background: none;
    font-size: 16px;
  }
  .empty {
    color: var(--soft);
  }
  li button {
    width: 44px;
    height: 44px;
    color: var(--soft);
    font: 20px/1 var(--sans);
    text-align: center;
  }
  li button:disabled {
    visibility: hidden;
  }
  form {
    display: flex;
    gap: 14px;
  }
  .problem,
  .length {
    padding: 6px 0 10px;
    font: 16px/1.4 var(--sans);
  }
  .problem {
    color: var(--violated-ink);
  }
  .strong {
    margin-right: 20px;
  }
  @media (max-width: 900px) {
    .both {
      grid-template-columns: minmax(0, 1fr);
      gap: 12px;
    }
    .course {
      position: static;
    }
  }
</style>
