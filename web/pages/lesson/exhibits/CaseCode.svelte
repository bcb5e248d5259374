<!-- The code or log of a new case. The right answer marks the guilty lines, opens what happens between them, and shows the fix.
  That moves the lines, so they can't be pressed any more. -->
<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { slide } from 'svelte/transition';
  import { type ListedLine, wholeDiffOf } from '../../../../core/pictures/stage/read/code/changes.ts';
  import { withUnbrokenTimes } from '../../../../core/text/count.ts';
  import type { NewCase } from '../../../../lessons/kit/story/story.ts';
  import CodeText from '../../../player/code/CodeText.svelte';
  import Judgement from '../../../player/Judgement.svelte';
  import type { CaseAnswer } from './case-answer.svelte.ts';
  import CaseTally from './CaseTally.svelte';

  const { beat, answer }: { beat: NewCase; answer: CaseAnswer } = $props();
  const { caption, lines, marked, choices, isByLine, notes } = $derived(beat);
  const openingMs = $derived(prefersReducedMotion.current ? 0 : 350);
  const fix = $derived(answer.isSolved ? beat.fix : undefined);
  /** `at` is a line's place in the question, which an added line lacks. */
  const rows = $derived.by(() => {
    let next = 0;
    return wholeDiffOf(lines, fix?.lines ?? lines).map((line) => ({ line, at: line.sign === '+' ? -1 : next++ }));
  });
  /** In a diff, red means removed, so a line that stays loses its mark. */
  const isMarked = (line: ListedLine, at: number): boolean =>
    fix ? line.sign === '-' : answer.isSolved && marked.includes(at);
</script>

{#snippet numbered(line: ListedLine, at: number)}
  <span class="number">{at < 0 ? '' : at + 1}</span>
  <span class="sign" aria-hidden="true">{line.sign?.replace('-', '−')}</span>
  <CodeText {line} />
{/snippet}

<div class="case" class:fixed={fix}>
  <h3>
    {caption}{#if isByLine && !answer.isSolved}<span>Press a line.</span>{/if}
  </h3>
  <ol aria-label={caption}>
    {#each rows as { line, at } (at < 0 ? `+${line.index}` : at)}
      {@const choice = isByLine ? choices[at] : undefined}
      <li class:marked={isMarked(line, at)} class:added={at < 0}>
        {#if choice}
          <button
            type="button"
            class="line"
            aria-pressed={choice === answer.chosen}
            aria-disabled={answer.isSolved}
            onclick={() => answer.isSolved || answer.choose(choice)}
          >
            {@render numbered(line, at)}
            {#if choice === answer.chosen}<Judgement isRight={choice.right} />{/if}
          </button>
        {:else}
          <div class="line">{@render numbered(line, at)}</div>
        {/if}
        {#each notes.filter(({ after }) => answer.isSolved && after === at) as note (note)}
          <div class="note" class:gap={!note.tally} in:slide={{ duration: openingMs }}>
            {#if note.tally}<CaseTally {...note.tally} />{/if}
            <b>{withUnbrokenTimes(note.text)}</b>
          </div>
        {/each}
      </li>
    {/each}
  </ol>
  {#if fix}<p class="fix"><strong>The fix.</strong> {withUnbrokenTimes(fix.text)}</p>{/if}
</div>

<style>
  .case {
    display: flex;
    flex-direction: column;
    min-height: 100%;
    overflow: hidden;
    border: 1px solid var(--hair);
    border-radius: 12px;
    background: var(--panel);
  }
  h3 {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    padding: calc(var(--gap) * 0.7) calc(var(--gap) + 6px);
    background: var(--wash);
    font: inherit;
    font-weight: 650;
  }
  h3 span {
    flex: none;
    color: var(--calls-ink);
  }
  ol {
    margin-block: auto;
    padding-block: 4px;
    font: var(--case-size) / 1.3 var(--mono);
  }
  .line {
    display: flex;
    align-items: center;
    gap: 0.6em;
    width: 100%;
    padding: 0.3em 1.6em;
  }
  button {
    min-height: max(40px, 2.1em);
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  [aria-disabled='true'] {
    cursor: default;
  }
  [aria-disabled='false']:hover {
    background: var(--wash);
  }
  [aria-pressed='true'] {
    background: var(--wash);
  }
  .line > :global(.code-text) {
    flex: auto;
  }
  .marked .line {
    box-shadow: inset 4px 0 var(--violated);
    background: color-mix(in srgb, var(--violated) 14%, var(--panel));
  }
  .added {
    box-shadow: inset 4px 0 var(--holds);
    background: color-mix(in srgb, var(--holds) 12%, var(--panel));
  }
  .sign,
  .number {
    flex: none;
    min-width: 1ch;
  }
  .fix {
    border-top: 1px solid var(--hair);
    padding: calc(var(--gap) * 0.7) calc(var(--gap) + 6px);
  }
  .fix strong {
    color: var(--holds-ink);
  }
  .number {
    font-size: max(13px, 0.75em);
  }
  li:not(.marked) .number {
    color: var(--soft);
  }
  .note {
    margin: 0.4em 3.9em;
    font: max(13px, 0.82em) / 1.25 var(--sans);
    text-align: center;
  }
  .gap {
    border: 1px solid var(--done);
    border-radius: 8px;
    padding: 0.9em;
    background: repeating-linear-gradient(135deg, var(--line) 0 1.5px, var(--panel) 1.5px 6px);
  }
  b {
    display: inline-block;
    border-radius: 4px;
    padding: 0.15em 0.5em;
    background: var(--panel);
  }
  /* The fix's lines need the room. */
  @media (min-width: 901px) {
    .fixed .line {
      min-height: 24px;
      padding-block: clamp(0px, 2.5dvh - 17px, 0.3em);
    }
  }
  @media (max-width: 900px) {
    .line {
      gap: 2px;
      padding: 2px 4px 2px 7px;
    }
    .fixed button {
      min-height: 24px;
    }
    .note {
      margin: 3px 9px;
    }
    .gap {
      padding: 4px 8px;
    }
  }
</style>
