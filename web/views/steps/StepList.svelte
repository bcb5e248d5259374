<!-- The steps of a run as sentences. The arrow keys move through them, so only the current one is a tab stop. -->
<script lang="ts">
  import type { StageStep } from '../../../core/frame/stage/stage.ts';
  import { formatClock } from '../../../core/text/duration.ts';
  import { keepInView } from './keep-in-view.ts';

  interface Props {
    steps: readonly StageStep[];
    current: number;
    onpress: (step: number) => void;
  }
  const { steps, current, onpress }: Props = $props();
</script>

<ol aria-label="Steps">
  {#each steps as { atMs, text, isHarm }, i (i)}
    <li {@attach i === current && keepInView}>
      <button
        type="button"
        class="bare"
        class:harm={isHarm}
        data-steps
        tabindex={i === current ? 0 : -1}
        aria-current={i === current ? 'step' : undefined}
        onclick={() => onpress(i)}
      >
        <span class="at">{formatClock(atMs, steps.at(-1)?.atMs)}</span>
        <span>{text}</span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    position: relative;
    height: 100%;
    max-height: 70vh;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  button {
    display: grid;
    grid-template-columns: 4em 1fr;
    align-content: center;
    width: 100%;
    padding: 6px 8px;
    font-size: 1em;
    line-height: 1.3;
    text-align: left;
    outline-offset: -2px;
  }
  button:hover,
  button[aria-current] {
    background: var(--wash);
  }
  button[aria-current] {
    box-shadow: inset 3px 0 var(--calls);
  }
  .at {
    color: var(--soft);
    font-weight: 400;
    font-variant-numeric: tabular-nums;
  }
</style>
