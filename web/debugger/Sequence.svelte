<!-- The steps as a message sequence chart, with time running downwards. -->
<script lang="ts">
  import type { Stage } from '../../core/pictures/stage/stage.ts';
  import { stepTime } from '../../core/text/duration.ts';
  import { keepInView } from './keep-in-view.ts';
  import { hasNote, type StepArrow, stepArrowsOf } from './step-arrows.ts';

  interface Props {
    stage: Stage;
    current: number;
    onpress: (step: number) => void;
  }
  const { stage, current, onpress }: Props = $props();
  const { columns, rows } = $derived(stepArrowsOf(stage));
</script>

{#snippet arrow({ message: { label, tone, isLost, isError, isRefused, ended }, from, to, isReply }: StepArrow)}
  <span
    class="arrow {tone}"
    class:leftwards={to < from}
    class:reply={isReply}
    class:failed={isError || isRefused}
    class:lost={isLost}
    class:unfinished={!ended}
    class:at-right={from + to >= columns.length}
    style:--first={Math.min(from, to)}
    style:--span={Math.abs(to - from)}
  >
    <span class="unseen">{columns[from]?.name} to {columns[to]?.name}:</span>
    <span class="said">{label}{isLost ? ' (lost)' : ''}</span>
  </span>
{/snippet}

<div class="sequence" style:--gutter={stage.steps[0]?.clock && '6.6em'} style:--columns={Math.max(1, columns.length)}>
  <div class="names" aria-hidden="true">
    {#each columns as { id, name } (id)}<b>{name}</b>{/each}
  </div>
  <ol aria-label="Messages">
    {#each rows as { step, arrows }, i (i)}
      <li {@attach i === current && keepInView}>
        <button
          type="button"
          class="bare"
          data-steps
          title={step.text}
          tabindex={i === current ? 0 : -1}
          aria-current={i === current ? 'step' : undefined}
          onclick={() => onpress(i)}
        >
          <span class="at">{stepTime(step, stage.steps.at(-1)?.atMs)}</span>
          <span class="lifelines" class:none={columns.length === 0}>
            {#each arrows as each, at (at)}
              {@render arrow(each)}
            {/each}
            {#if hasNote({ step, arrows })}<span class="note" class:harm={step.isHarm}>{step.text}</span>{/if}
            {#if step.expected}<b class="note">{step.expected}</b>{/if}
          </span>
        </button>
      </li>
    {/each}
  </ol>
</div>

<style>
  .sequence {
    --gutter: 4em;
    position: relative;
    flex: 1;
    overflow: hidden auto;
    font: clamp(13px, 1.15vw, 18px) / 1.25 var(--sans);
    scrollbar-width: thin;
  }
  .names {
    position: sticky;
    z-index: 1;
    top: 0;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    place-items: end center;
    overflow-wrap: normal;
    padding: 6px 0 6px var(--gutter);
    background: var(--ground);
    text-align: center;
  }
  button {
    --paper: var(--ground);
    display: grid;
    grid-template-columns: var(--gutter) minmax(0, 1fr);
    width: 100%;
    padding: 0;
    background: var(--paper);
    font: inherit;
    text-align: center;
    outline-offset: -2px;
  }
  button:hover,
  button[aria-current] {
    --paper: var(--wash);
  }
  button[aria-current] {
    box-shadow: inset 3px 0 var(--calls);
  }
  .at {
    align-self: center;
    color: var(--soft);
    font-variant-numeric: tabular-nums;
  }
  .lifelines {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    min-height: 40px;
    padding: 2px 0 8px;
    background: linear-gradient(to right, #0000 calc(50% - 1px), var(--hair) 0 calc(50% + 1px), #0000 0) 0 0 /
      calc(100% / var(--columns));
  }
  .none {
    background: none;
  }
  .note {
    justify-self: center;
    margin-top: 6px;
    padding: 0 6px;
    background: var(--paper);
  }
  .arrow {
    position: relative;
    display: flex;
    width: calc(100% * var(--span) / var(--columns));
    margin-left: calc(100% * (var(--first) + 0.5) / var(--columns));
    padding: 4px 10px 2px;
    border-bottom: 2px solid;
    color: var(--calls-ink);
  }
  /* A name that is longer than its arrow extends towards the middle. */
  .at-right {
    justify-content: flex-end;
  }
  .said {
    flex: none;
    margin-inline: auto;
    background: var(--paper);
    font-weight: 600;
  }
  .arrow.harm,
  .failed {
    color: var(--violated-ink);
  }
  .done {
    color: var(--soft);
  }
  .failed .said::before {
    content: '';
    display: inline-block;
    width: 0.5em;
    height: 0.5em;
    margin: 0 0.4em 0.1em 0.1em;
    background: currentColor;
    rotate: 45deg;
  }
  .reply {
    border-bottom-style: dashed;
  }
  .unfinished {
    border-bottom-style: dotted;
  }
  .arrow::after {
    content: '';
    position: absolute;
    inset: auto -1px -6px auto;
    width: 10px;
    height: 10px;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .leftwards::after {
    inset: auto auto -6px -1px;
    scale: -1 1;
  }
  .lost::after {
    bottom: -8px;
    width: 14px;
    height: 14px;
    background: var(--violated);
    clip-path: polygon(
      15% 0,
      50% 35%,
      85% 0,
      100% 15%,
      65% 50%,
      100% 85%,
      85% 100%,
      50% 65%,
      15% 100%,
      0 85%,
      35% 50%,
      0 15%
    );
  }
</style>
