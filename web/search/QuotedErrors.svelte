<!-- The errors in a log that no diagnosis covers, in the log's own words. -->
<script lang="ts">
  import type { ErrorQuotes } from '../../core/incidents/client-log/summary.ts';

  const { heading, quotes }: ErrorQuotes = $props();
</script>

<div>
  <p>{heading}</p>
  {#each quotes as quote (quote)}
    <blockquote><samp>{quote.text}</samp> <small>{quote.where}</small></blockquote>
  {/each}
</div>

<style>
  div {
    margin: 18px 0;
    overflow-wrap: anywhere;
  }
  blockquote {
    margin: 10px 0 0;
    padding-left: 12px;
    border-left: 2px solid var(--line);
  }
  samp {
    display: block;
    font: 14px/1.45 var(--mono);
  }
  small {
    color: var(--soft);
    font: 14px/1.4 var(--sans);
  }
</style>
