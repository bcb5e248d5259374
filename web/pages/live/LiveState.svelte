<!-- Whether the page shows the present, with the button that pauses and resumes it. -->
<script lang="ts">
  import type { LiveWords } from './live-words.ts';

  const { words, onpause, onresume }: { words: LiveWords; onpause: () => void; onresume: () => void } = $props();
  const { state: current, title, detail } = $derived(words);
</script>

<div class="state row" data-state={current}>
  <p role="status">
    <b class="row"><i></i>{title}<span class="unseen">.</span></b>
    {detail}
  </p>
  {#if current === 'live' || current === 'paused'}
    <button
      type="button"
      class="no-print"
      class:strong={current === 'paused'}
      aria-keyshortcuts={current === 'paused' ? 'End' : undefined}
      onclick={current === 'paused' ? onresume : onpause}
    >
      {current === 'paused' ? 'Go live' : 'Pause'}<span class="unseen">
        {current === 'paused' ? '' : ' the picture'}
      </span>
    </button>
  {/if}
</div>

<style>
  .state {
    gap: 12px;
    min-height: 76px;
    padding: 8px 12px;
    border-radius: 10px;
    background: var(--wash);
  }
  p {
    flex: 1;
    color: var(--soft);
    font: 14px/1.3 var(--sans);
  }
  b {
    gap: 7px;
    color: var(--ink);
    font-size: 17px;
    font-weight: 620;
  }
  button {
    flex: none;
    width: 84px;
    min-width: 0;
    height: 40px;
    padding: 0;
    font-size: 15px;
  }
  /* The signs of a recorder: a dot while it is live, two bars in a pause, and a square once it has stopped. */
  i {
    flex: none;
    width: 11px;
    height: 11px;
    background: var(--done);
    forced-color-adjust: none;
  }
  :is([data-state='live'], [data-state='waiting']) i {
    border-radius: 50%;
    background: var(--calls);
  }
  [data-state='paused'] {
    box-shadow: inset 0 0 0 2px var(--waits);
  }
  [data-state='paused'] i {
    border-inline: 4px solid var(--waits);
    background: none;
  }
</style>
