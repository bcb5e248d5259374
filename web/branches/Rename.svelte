<!-- Renames the current branch. -->
<script lang="ts">
  import { tick } from 'svelte';

  const { name, onrename }: { name: string; onrename: (name: string) => void } = $props();
  let isOpen = $state(false);
  let button = $state<HTMLElement>();

  function focused(input: HTMLInputElement): void {
    input.focus();
    input.select();
  }
  function close(text: string): void {
    if (isOpen) onrename(text);
    isOpen = false;
  }
  async function onkeydown(event: KeyboardEvent & { currentTarget: HTMLInputElement }): Promise<void> {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    close(event.key === 'Enter' ? event.currentTarget.value : name);
    await tick();
    button?.focus();
  }
</script>

{#if isOpen}
  <input
    class="boxed"
    aria-label="Name of this run"
    value={name}
    maxlength="80"
    {@attach focused}
    onblur={(event) => close(event.currentTarget.value)}
    {onkeydown}
  />
{:else}
  <button type="button" class="quiet" bind:this={button} onclick={() => (isOpen = true)}>Name this run</button>
{/if}

<style>
  input {
    height: 40px;
    padding: 0 10px;
    font: 15px var(--sans);
  }
</style>
