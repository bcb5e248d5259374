<!-- Pending timers or messages as clickable rows, soonest first. -->
<script lang="ts">
  import type { NextRow } from './options.ts';

  interface Props {
    title: string;
    rows: readonly NextRow[];
    /** How many are shown. */
    limit: number;
  }
  const { title, rows, limit }: Props = $props();
  const id = $props.id();
</script>

<h3 class="label" id="{id}-title">{title}</h3>
<ul aria-labelledby="{id}-title">
  {#each rows.slice(0, limit) as { key, what, whose, when, disabled = false, onpress } (key)}
    <li>
      <button type="button" class="item" {disabled} onclick={onpress}>
        <code>{what}</code>
        <span class="label">{whose}</span>
        <span class="label when">{when}</span>
      </button>
    </li>
  {/each}
</ul>
{#if rows.length > limit}<p class="label">and {rows.length - limit} more</p>{/if}

<style>
  h3 {
    margin-top: 8px;
  }
  ul {
    margin: 0 -10px;
  }
  button {
    display: flex;
    align-items: baseline;
    gap: 8px;
    width: 100%;
    padding: 10px;
  }
  code {
    color: var(--ink);
  }
  .label {
    font-size: 13px;
  }
  .when {
    margin-left: auto;
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  p {
    padding: 2px 0 4px;
  }
</style>
