<!-- The ready-made edits, or the reader's own tries. Each keeps its result. -->
<script lang="ts">
  import Options from '../player/Options.svelte';
  import type { CodeAttempts } from './attempts.svelte.ts';

  interface Props {
    attempts: CodeAttempts;
    label: string;
    versions: CodeAttempts['edits'];
  }
  const { attempts, label, versions }: Props = $props();
</script>

<Options
  {label}
  isRow
  options={versions.map((version) => attempts.optionOf(version))}
  onchoose={(index) => attempts.choose(versions[index]!)}
/>
