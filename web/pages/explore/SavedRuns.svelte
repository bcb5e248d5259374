<!-- Runs that were saved with an earlier release's Keep button. Branches are saved automatically. -->
<script lang="ts">
  import { readStored } from '../../storage/storage.ts';

  const { lesson }: { lesson: string } = $props();

  const links = $derived([...new Set(readStored(`runs:${lesson}`)?.match(/#\/[^"\s]+/g))]);
  const nameOf = (link: string) => new URLSearchParams(link.split('?')[1]).getAll('do').join(', ') || 'A run';
</script>

{#if links.length > 0}
  <h2 class="label">Runs that you kept</h2>
  <ul class="label">
    {#each links as link (link)}
      <li><a href={link}>{nameOf(link)}</a></li>
    {/each}
  </ul>
{/if}

<style>
  h2 {
    padding-top: 20px;
  }
  li {
    padding: 3px 0;
  }
</style>
