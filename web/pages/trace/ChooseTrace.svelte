<!-- The file dialog for a trace. The page supplies the button. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { button }: { button: Snippet<[choose: () => void]> } = $props();
  let input: HTMLInputElement;

  function take(): void {
    const file = input.files?.[0];
    if (file) void import('./hand-over.ts').then(({ handOver }) => handOver(file));
    // Lets the same file be chosen again.
    input.value = '';
  }
</script>

{@render button(() => input.click())}
<input type="file" hidden bind:this={input} onchange={take} />
