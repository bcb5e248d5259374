<!-- The run and verdict of sentences typed into the search field, with a link to the editor. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { textFragment } from '../address/text-link.ts';
  import Figure from '../figure/Figure.svelte';
  import type { TextAnswer } from '../pages/write/first-answer.ts';
  import { ask, createWorker, failureMessage } from '../worker.ts';

  interface Props {
    text: string;
    onread: (isValid: boolean) => void;
  }
  const { text, onread }: Props = $props();
  let answer = $state.raw<TextAnswer>();
  let failure = $state('');
  const worker = createWorker<string, Partial<TextAnswer>>(
    () => new Worker(new URL('../pages/write/play.worker.ts', import.meta.url), { type: 'module' }),
  );
  $effect(() => void run(text));
  onDestroy(worker.stop);

  async function run(source: string): Promise<void> {
    try {
      // Later replies only add suggestions, which aren't shown here.
      for await (const reply of ask(worker, source)) {
        if (!reply.diagnostics) continue;
        [answer, failure] = [reply as TextAnswer, ''];
        onread(reply.diagnostics.length === 0);
      }
    } catch (error) {
      [answer, failure] = [undefined, failureMessage(error)];
    }
  }

  const diagnostic = $derived(answer?.diagnostics[0]);
  const summary = $derived(
    diagnostic ? `Line ${diagnostic.line}: ${diagnostic.message}.` : (answer?.headline?.says ?? 'Running it…'),
  );
</script>

<p role="status">{failure ? `The run failed: ${failure}.` : summary}</p>
{#if answer?.figure}<div class="run"><Figure figure={answer.figure} title="Your run" /></div>{/if}
<a href="./write.html{textFragment(text)}">{diagnostic ? 'Correct it on the page for sentences' : 'Open this run'}</a>

<style>
  p {
    padding: 6px 0 10px;
    font-size: 20px;
    font-weight: 600;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .run {
    height: 260px;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    font: 16px/1.4 var(--sans);
    text-decoration: underline;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
</style>
