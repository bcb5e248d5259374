<!-- The rule of the beat that the reader has just left unfinished. -->
<script lang="ts">
  import Rule from './Rule.svelte';
  import { storyRules } from './rules.svelte.ts';

  /** In a crowded column, it stays only until the reader's next press. */
  const { isCrowded }: { isCrowded: boolean } = $props();
  const rules = storyRules();

  function makeRoom(event: Event): void {
    const isInside = (event.target as Element).closest('.missed .term, .missed [popover]') !== null;
    if (isCrowded && !isInside && (event as KeyboardEvent).key !== 'Tab') rules.missed = undefined;
  }
</script>

<svelte:window onclickcapture={makeRoom} onkeydowncapture={makeRoom} />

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
