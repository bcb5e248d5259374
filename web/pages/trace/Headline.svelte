<!-- The words of a run's headline. A line doesn't break at the hyphen of a name such as billing-2, unless the name is too long for it. -->
<script lang="ts">
  /** `parts`: what went wrong, and the rest. */
  const { parts }: { parts: readonly [string, string] } = $props();
</script>

<span class="harm">
  {#each parts[0].split(/( )/) as word, i (i)}{#if word.includes('-')}<span class="name">
        {word}
      </span>{:else}{word}{/if}{/each}
</span>{parts[1]}

<style>
  .name {
    display: inline-block;
    max-width: 100%;
  }
</style>
