<!-- The rule of the beat that the reader has just left unfinished. -->
<script lang="ts">
  import Rule from './Rule.svelte';
  import { storyRules } from './rules.svelte.ts';

  const rules = storyRules();
</script>

{#if rules.missed}
  <div class="missed" tabindex="-1"><Rule label="The rule from “{rules.missed.step}”" html={rules.missed.html} /></div>
{/if}

<style>
  div {
    border-bottom: 1px solid var(--hair);
    padding-bottom: var(--gap);
    outline: 0;
    font-size: max(13px, 0.92em);
  }
</style>
