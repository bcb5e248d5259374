<!-- The facts and claims of a recorded run, each with the simulation’s if there is one. -->
<script lang="ts">
  import type { ShownRun } from './opened-trace.ts';

  const { recorded, simulated }: { recorded: ShownRun; simulated: ShownRun | undefined } = $props();
  const rows = $derived(
    new Map([...recorded.results, ...(simulated?.results ?? [])].map(({ id, statement }) => [id, statement])),
  );
</script>

{#snippet result(label: string, run: ShownRun | undefined, id: string)}
  {@const found = run?.results.find((candidate) => candidate.id === id)}
  {#if found}
    <p>
      {#if simulated}<span class="which">{label}</span>{/if}
      <span class:harm={found.isWrong}>{found.says}</span>
    </p>
  {/if}
{/snippet}

<ul>
  {#each rows as [id, statement] (id)}
    <li>
      {#if statement}<b>{statement}</b>{/if}
      {@render result('Real', recorded, id)}
      {@render result('Simulated', simulated, id)}
    </li>
  {:else}
    <li>This scenario has no expectations.</li>
  {/each}
</ul>

<style>
  li {
    padding: 6px 0;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  p {
    display: flex;
  }
  .which {
    flex: 0 0 5.2em;
    color: var(--soft);
  }
</style>
