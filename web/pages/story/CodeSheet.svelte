<!-- The whole code, over the words, where they leave room for only a part of it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { onclose, children }: { onclose: () => void; children: Snippet } = $props();

  function borrowFocus(button: HTMLElement): () => void {
    const opener = document.activeElement as HTMLElement | null;
    button.focus({ preventScroll: true });
    return () => opener?.focus({ preventScroll: true });
  }
</script>

<svelte:window onkeydown={({ key }) => key === 'Escape' && onclose()} />

<section aria-label="The whole code">
  <button type="button" class="quiet link" onclick={onclose} {@attach borrowFocus}>Close the code</button>
  {@render children()}
</section>

<style>
  section {
    position: absolute;
    z-index: 3;
    grid-area: words;
    inset: auto -4px 0;
    max-height: calc(100dvh - 150px);
    overflow: auto;
    border-top: 1px solid var(--line);
    padding: 0 4px;
    background: var(--ground);
    box-shadow: 0 -12px 12px -12px #0005;
  }
  button {
    display: flex;
    margin-left: auto;
    outline-offset: -3px;
  }
</style>
