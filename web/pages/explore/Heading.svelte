<!-- The run's outcome, and below it what the reader did or can do. -->
<script lang="ts">
  import { formatDuration } from '../../../core/text/duration.ts';
  import { formatList } from '../../../core/text/sentence.ts';
  import { isSet } from '../../../lessons/extras/playground/set.ts';
  import { actionText, lastChange, lastingOf } from '../../branches/decisions.ts';
  import { describeChanges } from '../../branches/runs.svelte.ts';
  import { pressable, type ExploreState } from './visit.svelte.ts';

  interface Props {
    visit: ExploreState;
    onundo: () => void;
    onwhatif: () => void;
  }
  const { visit, onundo, onwhatif }: Props = $props();
  const { run, found, player } = $derived(visit);

  const [harm, rest] = $derived(found?.outcome.parts ?? ['', '']);
  const lanes = $derived(found ? pressable(found) : []);
  // Limitation: a lane has only its name as a label, so the form for mid-sentence is guessed from it.
  const names = $derived(lanes.map(({ name }) => name.replace(/^The /, 'the ')));
  const targets = $derived(lanes.length > 3 ? 'a bar' : formatList(names, 'or'));
  const change = $derived(lastChange(run.decisions));
  const canDrag = $derived(lanes.some(({ id }) => id === lastingOf(change)?.who));
  const isOther = $derived(run.variant !== run.lesson.variants[0]);
  let heading = $state<HTMLElement>();

  /** The button disappears when it is pressed, so move the focus to the heading. */
  function runAndRefocus(act: () => void): void {
    act();
    heading?.focus({ preventScroll: true });
  }
</script>

{#snippet undo()}<button type="button" onclick={() => runAndRefocus(onundo)}>undo</button>{/snippet}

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
      {#if visit.isCut}
        The run up to {formatDuration(player.atMs)}.
        <button type="button" onclick={() => runAndRefocus(visit.showAll)}>Show all of it</button>
      {:else if run.beside}
        Two runs on one axis.
        <button type="button" onclick={() => runAndRefocus(() => visit.go({ ...run, beside: null }))}
          >Stop comparing</button
        >
      {:else if change[0]}
        {actionText(change[0])}
        {#if canDrag}Drag the end, or {@render undo()}.{:else}You can {@render undo()} that.{/if}
      {:else if describeChanges(run).length > 0 && !isSet(run.lesson)}
        {#if isOther}{run.variant.title} ({@render undo()}). {run.variant.summary}
        {:else}{describeChanges(run).join('. ')}. You can {@render undo()} that.{/if}
      {:else}
        {#if isSet(run.lesson)}{run.lesson.question}{/if}
        {#if lanes.length > 0}
          Press {targets} to freeze, cut off or kill.
        {:else}
          Move a slider, or <button type="button" onclick={onwhatif}>break something</button>.
        {/if}
      {/if}
    </p>
  {/if}
</div>

<style>
  .heading {
    position: relative;
    z-index: 1;
    min-height: 92px;
    padding: 6px 0 8px;
  }
  h1 {
    font-size: 32px;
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
    font-size: 18px;
    line-height: 1.35;
  }
  /* Inline, but large enough to tap. */
  button {
    margin: -8px 0;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink);
    font: inherit;
    text-decoration: underline var(--line);
    text-underline-offset: 4px;
  }
  @media (max-width: 900px) {
    .heading {
      min-height: 64px;
      padding-top: 0;
    }
    h1 {
      font-size: 24px;
    }
    .hint {
      font-size: 16px;
    }
  }
</style>
