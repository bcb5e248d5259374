<!-- Every participant that can have a fault, to choose one from. -->
<script lang="ts">
  import type { MenuProps } from './options.ts';

  const { index, faults, nameOf, onnode }: MenuProps & { onnode: (name: string) => void } = $props();

  /** Any further callers go in a dropdown. */
  const mostButtons = 12;
  const callers = $derived(index.cast.callers.filter((name) => faults.targets.includes(name)));
  const others = $derived(index.cast.others.filter((name) => faults.targets.includes(name)));
  let chosen = $state('');
</script>

<h3 class="label">Who</h3>
<ul class="wrap">
  {#each [...others, ...callers.slice(0, mostButtons)] as name (name)}
    <li><button type="button" onclick={() => onnode(name)}>{nameOf(name)}</button></li>
  {/each}
</ul>
{#if callers.length > mostButtons}
  <select aria-label="Who else" bind:value={chosen} onchange={() => onnode(chosen)}>
    <option value="" disabled>somebody else</option>
    {#each callers.slice(mostButtons) as name (name)}<option value={name}>{nameOf(name)}</option>{/each}
  </select>
{/if}

<style>
  h3 {
    margin: 10px 0 6px;
  }
  ul {
    gap: 6px;
    padding-bottom: 8px;
  }
  ul button {
    padding: 0 10px;
  }
  select {
    margin-top: 8px;
  }
</style>
