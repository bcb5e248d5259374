<!-- The ready-made edits and the reader's own tries. Each keeps its result. -->
<script lang="ts">
  import Options from '../player/Options.svelte';
  import type { Attempts } from './attempts.svelte.ts';

  const { attempts, isBrief }: { attempts: Attempts; isBrief: boolean } = $props();
</script>

{#snippet list(label: string, versions: Attempts['edits'], isBrief: boolean)}
  <Options
    {label}
    {isBrief}
    options={versions.map((version) => attempts.optionOf(version))}
    onchoose={(index) => attempts.choose(versions[index]!)}
  />
{/snippet}

{@render list('Ready-made edits', attempts.edits, isBrief)}
{#if attempts.typed.length > 0}{@render list('Your tries', attempts.typed, attempts.typed.length > 1)}{/if}
