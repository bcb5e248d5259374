<!-- Renames the current branch as the reader types, so that neither Back nor a reload loses the name. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';

  const { name, onrename }: { name: string; onrename: (name: string) => void } = $props();
  /** The name that Escape brings back. Undefined while the field is closed. */
  let before = $state<string>();
  let button = $state<HTMLElement>();

  function focused(input: HTMLInputElement): void {
    input.focus();
    input.select();
  }
  async function onkeydown(event: KeyboardEvent): Promise<void> {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    if (event.key === 'Escape') onrename(before!);
    before = undefined;
    await tick();
    button?.focus();
  }
</script>

{#if before !== undefined}
  <input
    class="boxed"
    aria-label="Name of this run"
    value={before}
    maxlength="80"
    {@attach focused}
    oninput={({ currentTarget }) => onrename(currentTarget.value)}
    onblur={() => untrack(() => (before = undefined))}
    {onkeydown}
  />
{:else}
  <button type="button" class="quiet" bind:this={button} onclick={() => (before = name)}>Name this run</button>
{/if}

<style>
  input {
    height: 40px;
    padding: 0 10px;
    font: 15px var(--sans);
  }
</style>
