<!-- What the live page says in place of a picture. -->
<script lang="ts">
  import type { LiveWords } from './live-words.ts';

  const { state: current }: { state: LiveWords['state'] } = $props();
</script>

<div class="nothing">
  {#if current === 'absent'}
    <h1>Watch your own program</h1>
    <p>This page draws a program while it runs. Start yours like this, and open the address that is printed:</p>
    <pre>npx --offline zootrope watch -- npm start</pre>
  {:else}
    <h1>{current === 'waiting' ? 'Nothing has been recorded yet' : 'Nothing was recorded'}</h1>
    <p>
      A process appears here as soon as it opens a session, or makes a call through a retry or a breaker. It has to be a
      Node process that uses <code>zootrope/client</code> or <code>zootrope/machines</code>, from this version of
      Zootrope.
    </p>
    <p>
      It also has to inherit the environment variable <code>ZOOTROPE_RECORD</code>. Containers, <code>sudo</code> and process
      managers that are already running don’t pass it on.
    </p>
  {/if}
  <p><a href="./manual-start-watch.html">See your own program</a> in the manual has the details.</p>
</div>

<style>
  .nothing {
    display: grid;
    gap: 16px;
    padding-top: 24px;
  }
  h1 {
    font-size: 28px;
  }
  pre {
    margin: 0;
    font: 14px/1.5 var(--mono);
    white-space: pre-wrap;
  }
</style>
