<!-- When the key events happen in a real run and in its simulation, and what may explain a difference. -->
<script lang="ts">
  import type { Comparison } from '../../../core/analysis/check/comparison.ts';
  import { formatClock } from '../../../core/text/duration.ts';

  const { comparison }: { comparison: Comparison } = $props();
</script>

{#snippet time(atMs: number | null)}
  <td>
    {#if atMs === null}<b>not seen</b>{:else}{formatClock(atMs)}{/if}
  </td>
{/snippet}

{#if comparison.events.length > 0}
  <table>
    <thead><tr><th>Event</th><th>Real</th><th>Simulated</th></tr></thead>
    <tbody>
      {#each comparison.events as { text, realMs, simulatedMs }, i (i)}
        <tr><td>{text}</td>{@render time(realMs)}{@render time(simulatedMs)}</tr>
      {/each}
    </tbody>
  </table>
{/if}
{#each comparison.reasons as reason, i (i)}<p>{reason}</p>{/each}

<style>
  table {
    width: 100%;
    margin-top: 8px;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  th {
    font-weight: 600;
  }
  th,
  td {
    padding: 3px 0 3px 10px;
    text-align: right;
    vertical-align: top;
    white-space: nowrap;
  }
  :is(th, td):first-child {
    padding-left: 0;
    overflow-wrap: anywhere;
    text-align: left;
    white-space: normal;
  }
  p {
    padding-top: 8px;
    color: var(--soft);
  }
</style>
