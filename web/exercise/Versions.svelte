<!-- The ready-made edits and the reader's own tries. Each keeps its result. -->
<script lang="ts">
  import Options from '../player/Options.svelte';
  import type { CodeAttempts } from './attempts.svelte.ts';

  const { attempts }: { attempts: CodeAttempts } = $props();
</script>

{#snippet list(label: string, versions: CodeAttempts['edits'])}
  <Options
    {label}
    isRow
    options={versions.map((version) => attempts.optionOf(version))}
    onchoose={(index) => attempts.choose(versions[index]!)}
  />
{/snippet}

{@render list('Ready-made edits', attempts.edits)}
{#if attempts.typed.length > 0}{@render list('Your tries', attempts.typed)}{/if}
