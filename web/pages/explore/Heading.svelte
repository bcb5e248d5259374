<!-- The run's outcome, and below it what the reader did or can do. -->
<script lang="ts">
  import { isSet } from '../../../lessons/extras/playground/set.ts';
  import { actionText, lastChange, lastingOf } from '../../branches/decisions.ts';
  import { describeChanges } from '../../branches/runs.svelte.ts';
  import type { ExploreState } from './visit.svelte.ts';
  import { changedKnobs } from '../../../lessons/kit/run-title.ts';

  interface Props {
    visit: ExploreState;
    onundo: () => void;
  }
  const { visit, onundo }: Props = $props();
  const { run, found, shown, debugging } = $derived(visit);

  const [harm, rest] = $derived(shown?.outcome.parts ?? ['', '']);
  const change = $derived(lastChange(run.decisions));
  const lasting = $derived(lastingOf(change));
  const canDrag = $derived(found?.figure.lanes.some(({ id }) => id === lasting?.who));
  /** A variant's summary and a set's question are written for the default knobs. */
  const hasUsualKnobs = $derived(changedKnobs(run.lesson, run).length === 0);
  const isOtherVariant = $derived(run.variant !== run.lesson.variants[0]);
  const hints = {
    stage: 'Step with → and ←. Press a card to freeze or kill it, or a message to drop it.',
    timeline: 'Press a bar to freeze, cut off or kill.',
    messages: 'Press a row to go to its step.',
    steps: '',
  };
  let heading = $state<HTMLElement>();

  /** The button disappears when it is pressed, so move the focus to the heading. */
  function runAndRefocus(act: () => void): void {
    act();
    heading?.focus({ preventScroll: true });
  }
</script>

{#snippet action(text: string, act: () => void)}<button type="button" onclick={() => runAndRefocus(act)}>
    {text}
  </button>{/snippet}
{#snippet undo()}{@render action('undo', onundo)}{/snippet}

<div class="heading">
  <h1 tabindex="-1" bind:this={heading}>
    <span class="unseen">{run.lesson.title}:</span>
    <em>{harm}</em>{rest}
  </h1>
  <p class="unseen" role="status">{visit.drag.isActive ? '' : harm + rest}</p>
  {#if visit.loader.problem}
    <p role="alert">This run could not be made: {visit.loader.problem}.</p>
  {:else if found}
    <p class="hint no-print">
      {#if shown !== found}
        <span class="capitalized">{visit.comparison.titles[1]}.</span>
        {run.beside === 'recorded' ? 'A recording can’t be changed.' : 'Only the first run can be changed.'}
        {@render action('Back to the first run', () => visit.showOther(false))}
      {:else if run.isRetold}
        This is the run from your link. The lesson has since been
        <a href="./{run.lesson.id}.html#{run.beat ?? ''}">retold</a>.
      {:else if run.beside}
        {#if debugging.view === 'timeline'}Two runs on one axis.{:else}<span class="capitalized">
            {visit.comparison.titles[0]}.
          </span>{/if}
        {@render action('Stop comparing', () => visit.go({ ...run, beside: null, atMs: visit.cursor.atMs }))}
      {:else if change[0]}
        {actionText(change[0])}
        {#if !canDrag}Step on, or
        {:else if debugging.view === 'timeline'}Drag the end, or
        {:else}Step on, {@render action('change how long', () => (debugging.view = 'timeline'))}, or
        {/if}
        {@render undo()}.
      {:else if describeChanges(run).length > 0 && !isSet(run.lesson)}
        {#if isOtherVariant && hasUsualKnobs}{run.variant.title} ({@render undo()}). {run.variant.summary}
        {:else}{describeChanges(run).join('. ')}. You can {@render undo()} that.{/if}
      {:else}
        {#if isSet(run.lesson) && hasUsualKnobs}<span class="question">{run.lesson.question}</span>{/if}
        {hints[debugging.view]}
      {/if}
    </p>
  {/if}
</div>

<style>
  .heading {
    position: relative;
    z-index: 1;
    padding: 4px 0 8px;
  }
  h1 {
    font-size: clamp(24px, 2.1vw, 38px);
    font-weight: 620;
    line-height: 1.15;
    letter-spacing: -0.016em;
  }
  em {
    color: var(--violated-ink);
    font-style: normal;
  }
  .hint {
    padding-top: 4px;
    color: var(--soft);
    font-size: clamp(16px, 1.1vw, 20px);
    line-height: 1.35;
    /* Two lines, so that what is below stays in place. */
    min-height: calc(2.7em + 4px);
  }
  .capitalized {
    display: inline-block;
  }
  /* Inline, but large enough to tap. */
  button {
    margin: -8px 0;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font: inherit;
    text-decoration: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 4px;
  }
  @media (max-width: 900px) {
    /* The stage below must not move when the words change. */
    .heading {
      min-height: 100px;
      padding: 0 0 4px;
    }
    h1 {
      font-size: 20px;
    }
    .hint {
      font: 15px/1.3 var(--sans);
    }
    .question {
      display: none;
    }
  }
</style>
