<!-- One menu entry: a button, its fields, and the reason if it is disabled. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import type { Option } from './options.ts';

  interface Props {
    option: Option<T>;
    ondecide: (decision: T) => void;
    /** A length, a name or a rate that completes the sentence on the button. */
    children?: Snippet;
  }
  const { option, ondecide, children }: Props = $props();
</script>

<li class="row">
  <button
    type="button" class="item"
    aria-disabled={option.decision === null}
    onclick={() => {
      if (option.decision !== null) ondecide(option.decision);
    }}
  >
    {option.text}
    {#if option.why}<small>{option.why}</small>{/if}
  </button>
  {#if option.decision !== null}{@render children?.()}{/if}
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
    font-size: 12px;
    line-height: 1.3;
    color: var(--soft);
  }
</style>
