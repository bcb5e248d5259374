<!-- One menu entry: a button, its fields, and the reason if it is disabled. -->
<script lang="ts" generics="T extends object">
  import type { Snippet } from 'svelte';
  import type { Option } from './options.ts';

  interface Props {
    option: Option<T>;
    ondecide: (decision: T) => void;
    /** A length, a name or a rate that completes the sentence on the button. */
    children?: Snippet;
  }
  const { option, ondecide, children }: Props = $props();
  const { decision } = $derived(option);
</script>

<li class="row">
  <button type="button" class="item" aria-disabled={!decision} onclick={() => decision && ondecide(decision)}>
    {option.text}
    {#if option.why}<small>{option.why}</small>{/if}
  </button>
  {#if decision}{@render children?.()}{/if}
</li>

<style>
  li {
    gap: 8px;
  }
  button {
    flex: 1;
    padding: 4px 10px;
  }
  [aria-disabled='true'] {
    color: var(--soft);
    cursor: not-allowed;
  }
  small {
    display: block;
    font: 13px/1.3 var(--sans);
    color: var(--soft);
  }
</style>
