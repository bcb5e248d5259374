<!-- The choices for the question. Pressing one answers it. -->
<script lang="ts">
  import type { Choice } from '../../../lessons/kit/story/story.ts';
  import { notSure } from './answer.svelte.ts';

  interface Props {
    choices: readonly Choice[];
    chosen: string | null;
    onanswer: (answer: string) => void;
  }
  const { choices, chosen, onanswer }: Props = $props();
</script>

<div class="paired">
  <ol>
    {#each choices as { text }, i (text)}
      <li>
        <button type="button" class="row" aria-pressed={text === chosen} onclick={() => onanswer(text)}>
          {text} <kbd class="digit" aria-hidden="true">{i + 1}</kbd>
        </button>
      </li>
    {/each}
  </ol>
  <button type="button" class="quiet" aria-pressed={chosen === notSure} onclick={() => onanswer(notSure)}>
    Not sure
  </button>
</div>

<style>
  ol {
    margin-top: 22px;
    border-top: 1px solid var(--line);
  }
  li {
    border-bottom: 1px solid var(--hair);
  }
  li button {
    justify-content: space-between;
    gap: 12px;
    width: 100%;
    min-height: 52px;
    font: 0.9rem/1.3 var(--serif);
  }
  li button:hover,
  li button:focus-visible {
    background: linear-gradient(90deg, transparent, var(--wash) 12%, var(--wash) 88%, transparent);
  }
  [aria-pressed='true'] {
    font-weight: 640;
  }
  .quiet {
    margin-top: 6px;
  }
  @media (max-width: 900px) {
    .quiet {
      height: 40px;
      margin-top: 0;
    }
    .paired {
      display: grid;
      grid-template-columns: 1fr 1fr;
      gap: 6px;
      margin-top: 8px;
    }
    .paired ol {
      display: contents;
    }
    .paired li {
      border: 1px solid var(--line);
      border-radius: 8px;
    }
    .paired button {
      justify-content: center;
      height: 100%;
      min-height: 40px;
      padding-inline: 6px;
      font-size: 15px;
      line-height: 1.1;
      text-align: center;
    }
    /* “Show me” does the same, without taking a row. */
    ol:has(li:last-child:nth-child(even)) + .quiet,
    .paired .digit {
      display: none;
    }
  }
</style>
