<!-- The main button, which always stays in the same place, and secondary actions. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    /** Plays the button down, because the reader should press something else first. */
    isModest: boolean;
    /** The number of the previous beat. */
    back: number | undefined;
    onclick: () => void;
    children?: Snippet;
  }
  const { label, isModest, back, onclick, children }: Props = $props();
</script>

<div class="go row">
  <button type="button" class="strong" class:modest={isModest} {onclick}>{label}</button>
  {#if back !== undefined}<a class="quiet" href="#{back}">Back</a>{/if}
  {@render children?.()}
</div>

<style>
  .go {
    gap: 22px;
    margin-top: 30px;
  }
  @media (max-width: 900px) {
    .go {
      gap: 8px;
      margin-top: 12px;
    }
    .strong {
      flex: 1;
      order: 2;
      min-width: 0;
      height: 42px;
      padding: 0;
    }
    .go :global(.quiet) {
      min-width: 44px;
    }
  }
</style>
