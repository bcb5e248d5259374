<!-- Chooses one of several things to show. They are buttons, because tabs and radio buttons would take the arrow keys. -->
<script lang="ts" generics="Id extends string">
  interface Props {
    label: string;
    /** By id. One without a title is left out. */
    titles: Record<Id, string | undefined>;
    chosen: Id;
  }
  let { label, titles, chosen = $bindable() }: Props = $props();
  const ids = $derived((Object.keys(titles) as Id[]).filter((id) => titles[id] !== undefined));
</script>

<div class="wrap no-print" role="group" aria-label={label}>
  {#each ids as id (id)}
    <button type="button" class="quiet" aria-pressed={id === chosen} onclick={() => (chosen = id)}>{titles[id]}</button>
  {/each}
</div>

<style>
  div {
    gap: 0 clamp(14px, 1.5vw, 24px);
  }
  button[aria-pressed='true'] {
    border-radius: 0;
    color: var(--ink);
    box-shadow: inset 0 -2px var(--ink);
  }
</style>
