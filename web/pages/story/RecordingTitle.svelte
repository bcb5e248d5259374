<!-- Names the server that a recording was made on, and chooses among a lesson's recordings. -->
<script lang="ts">
  import type { Recordings } from './end-players.svelte.ts';

  const { recordings }: { recordings: Recordings } = $props();
  const { variants, variant, loaded } = $derived(recordings);
</script>

<div class="row">
  <h3>Recorded on {loaded?.ensemble ?? 'a real ZooKeeper'}</h3>
  {#if variants.length > 1}
    <select
      aria-label="Recording"
      value={variant}
      onchange={({ currentTarget }) => recordings.show(currentTarget.value)}
    >
      {#each variants as id (id)}<option value={id}>{recordings.titleOf(id)}</option>{/each}
    </select>
  {:else}
    <span>{recordings.titleOf(variant)}</span>
  {/if}
</div>

<style>
  div {
    z-index: 1;
    justify-content: space-between;
    gap: 12px;
    min-height: 44px;
    font-weight: 650;
  }
  h3 {
    font: 640 1.2em/1.15 var(--serif);
  }
  select,
  span {
    flex: none;
    max-width: 50%;
  }
  select {
    height: 40px;
    border: 1.5px solid var(--line);
    border-radius: 10px;
    padding-inline: 0.5em;
    background: var(--panel);
    color: inherit;
    font: inherit;
    text-overflow: ellipsis;
  }
  @media (max-width: 900px) {
    h3 {
      font-size: 1.05em;
    }
  }
</style>
