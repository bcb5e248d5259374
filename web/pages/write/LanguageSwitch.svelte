<!-- The two halves of the write page. Each has its own address and scripts, so sentences never load QuickJS. -->
<script lang="ts">
  const pages = { Sentences: './write.html', JavaScript: './write-design.html' };
  const { current }: { current: keyof typeof pages } = $props();
</script>

<nav class="no-print" aria-label="Write in">
  {#each Object.entries(pages) as [name, href] (name)}
    <a {href} aria-current={name === current ? 'page' : undefined}>{name}</a>
  {/each}
</nav>

<style>
  nav {
    gap: 0;
    width: fit-content;
    margin-bottom: 10px;
    border-radius: 10px;
    background: var(--wash);
  }
  a {
    border-radius: 10px;
    padding: 0 16px;
    color: var(--soft);
    font: 600 15px/40px var(--sans);
  }
  a:hover,
  a[aria-current] {
    color: var(--ink);
  }
  a[aria-current] {
    background: var(--panel);
    box-shadow: inset 0 0 0 1.5px var(--ink);
  }
</style>
