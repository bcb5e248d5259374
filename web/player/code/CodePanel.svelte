<!-- The box around a story's listings. If it holds only an excerpt, it says so, and offers the rest. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    /** How many lines are left out. */
    omitted: number;
    onexpand: (() => void) | undefined;
    children: Snippet;
  }
  const { omitted, onexpand, children }: Props = $props();
</script>

<div class="code-panel" class:excerpt={omitted > 0} role="group" aria-label="Code">
  {@render children()}
  {#if omitted > 0}
    <button type="button" onclick={onexpand}>
      <span>Show {omitted} more {omitted === 1 ? 'line' : 'lines'}</span>
    </button>
  {/if}
</div>

<style>
  div {
    position: relative;
    border: 1px solid var(--hair);
    border-radius: 10px;
    padding-block: calc(var(--gap, 12px) / 2);
    background: var(--wash);
  }
  .excerpt {
    margin-bottom: 7px;
    border-bottom: 1px dashed var(--line);
    padding-bottom: 8px;
  }
  button {
    position: absolute;
    inset: auto 12px -8px auto;
    display: flex;
    align-items: end;
    justify-content: end;
    height: 40px;
  }
  span {
    border-radius: 8px;
    padding-inline: 7px;
    background: var(--ground);
    color: var(--calls-ink);
    font: 600 13px/15px var(--sans);
  }
  button:hover span {
    text-decoration: underline;
  }
</style>
