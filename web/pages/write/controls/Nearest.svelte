<!-- Stands in for the figure of a text that doesn’t run: its correction, or the nearest example and what can’t be simulated. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Figure from '../../../figure/Figure.svelte';
  import { failureMessage } from '../../../worker.ts';
  import type { TextAnswer } from '../first-answer.ts';
  import type { EditFunctions } from './edit.worker.ts';
  import { askEditor } from './editor.ts';

  interface Props {
    answer: TextAnswer;
    /** The last text that ran, if its figure is still there. */
    before: string | undefined;
    onput: (text: string) => void;
  }
  const { answer, before, onput }: Props = $props();

  const text = $derived(answer.text);
  const corrected = $derived(answer.corrected);
  let nearest = $state.raw<ReturnType<EditFunctions['nearestRun']>>();
  let failure = $state('');

  const forOwnText = {
    heading: 'Your scenario, changed so that it runs',
    button: 'Use this scenario',
    figure: 'The run of the changed scenario',
    announcement: 'Your scenario doesn’t run yet. The figure shows a changed scenario that does.',
  };
  const forExample = {
    heading: 'Not your scenario: the nearest example that runs',
    button: 'Use this example',
    figure: 'The example’s run, not yours',
    announcement: 'Your scenario doesn’t run. The figure shows the nearest example.',
  };
  const words = $derived(nearest?.isOwn ? forOwnText : forExample);

  $effect(() => {
    const args = [text, corrected] as const;
    const waitMs = untrack(patienceMs);
    if (waitMs === undefined) return;
    const load = () =>
      void askEditor('nearestRun', ...args).then(
        (found) => (nearest = found),
        (error: unknown) => (failure = failureMessage(error)),
      );
    const timer = setTimeout(load, waitMs);
    return () => clearTimeout(timer);
  });

  /** An edit of one line keeps the earlier figure for longer, and for good if one press corrects it. */
  function patienceMs(): number | undefined {
    if (nearest) return 500;
    if (before === undefined) return 0;
    const [old, lines] = [before.trim().split('\n'), text.trim().split('\n')];
    const isSmall = lines.length >= old.length && lines.filter((line) => !old.includes(line)).length <= 1;
    if (!isSmall) return 900;
    return corrected === undefined ? 4000 : undefined;
  }
</script>

{#if nearest}
  <section class="nearest stack" aria-labelledby="nearest">
    <h2 id="nearest">{words.heading}</h2>
    {#if nearest.unsupported.length > 0}
      <h3>What can’t be simulated</h3>
      <ul>
        {#each nearest.unsupported as what, at (at)}<li>{what}</li>{/each}
      </ul>
    {/if}
    <p class="example">{nearest.text}</p>
    <div class="row wrap no-print">
      <button type="button" class="chip" onclick={() => onput(nearest!.text)}>{words.button}</button>
      <span class="muted">Then press its names and numbers to change them.</span>
    </div>
    {#if nearest.figure}
      <div class="picture"><Figure figure={nearest.figure} title={words.figure} /></div>
    {/if}
  </section>
{:else if failure}
  <p role="alert">No example can be shown: {failure}.</p>
{/if}
<div class="unseen" aria-live="polite">
  {nearest ? words.announcement : ''}
</div>

<style>
  .nearest {
    flex: 1 0 auto;
    padding: 14px clamp(10px, 1.4vw, 18px);
    border: 1.5px dashed var(--soft);
    border-radius: 12px;
  }
  /* It takes the place of the caption and the earlier figure, and may need more room. */
  :global(figure.run.other:has(> .nearest)) {
    height: auto;
  }
  .nearest ~ :global(:not(.unseen)),
  :global(figcaption:has(~ .nearest)) {
    display: none;
  }
  h2 {
    font-size: 19px;
    font-weight: 600;
    line-height: 1.3;
  }
  h3 {
    margin-top: 8px;
    color: var(--waits-ink);
    font: 600 15px/1.4 var(--sans);
  }
  ul {
    padding-left: 18px;
    font: 15px/1.4 var(--sans);
    list-style: disc;
  }
  .example {
    margin: 10px 0;
    font-size: 17px;
    line-height: 1.5;
    overflow-wrap: anywhere;
    white-space: pre-line;
    text-indent: 18px hanging each-line;
  }
  .row {
    gap: 6px 14px;
  }
  button {
    min-height: 44px;
  }
  .picture {
    height: clamp(280px, 46vh, 520px);
    margin-top: 14px;
  }
</style>
