<!-- Looks for the smallest fault that breaks the reader’s run, and puts the run with it in its place. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { formatCount } from '../../../core/text/count.ts';
  import type { Sought } from './look-through.ts';

  interface Props {
    /** The run, as the worker takes it. */
    text: string;
    onput: (text: string) => void;
    /** What looks; unless said, it takes a run in sentences. */
    start?: () => Worker;
  }
  const startWorker = () => new Worker(new URL('./break.worker.ts', import.meta.url), { type: 'module' });
  const { text, onput, start = startWorker }: Props = $props();
  let worker = $state.raw<Worker>();
  let sought = $state<string>();
  let runs = $state(0);
  /** The run with the smallest fault so far. */
  let best: string | undefined;
  /** The text that nothing has broken. */
  let unbroken = $state<string>();

  function look(): void {
    stop();
    const looking = start();
    [worker, sought, runs, best] = [looking, text, 0, undefined];
    looking.addEventListener('message', ({ data: { isOver, broken } }: MessageEvent<Sought>) => {
      runs = broken?.runs ?? runs;
      best = broken?.text;
      if (!isOver) return;
      settle();
      if (best === undefined) unbroken = sought;
    });
    looking.postMessage(text);
  }

  function settle(): void {
    stop();
    if (best !== undefined) onput(best);
  }

  function stop(): void {
    worker?.terminate();
    worker = undefined;
  }
  // Once the author edits the text, this is no longer the run they want.
  $effect(() => {
    if (text !== sought) stop();
  });
  onDestroy(stop);
</script>

{#if worker}
  <button type="button" class="quiet" onclick={settle}>Stop looking</button>
  <span>{formatCount(runs)} runs</span>
{:else if unbroken === text}
  <span role="status">Nothing broke it in {formatCount(runs)} runs. That’s no proof.</span>
{:else}
  <button type="button" class="quiet" onclick={look}>What breaks it?</button>
{/if}

<style>
  span {
    color: var(--soft);
    font: 15px/1.4 var(--sans);
  }
</style>
