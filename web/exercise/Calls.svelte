<!-- What the reader's code can call. It fills its parent. -->
<script lang="ts">
  import type { ExerciseTask } from '../../lessons/kit/exercise/exercise.ts';

  const { calls }: Pick<ExerciseTask, 'calls'> = $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul aria-label="What you can use" tabindex="0">
  {#each calls as [usage, description] (usage)}<li><code>{usage}</code> {description}</li>{/each}
</ul>

<style>
  ul {
    display: grid;
    align-content: start;
    gap: 3px;
    height: 100%;
    overflow-y: auto;
    border-radius: 10px;
    padding: 10px 14px;
    background: var(--wash);
    color: var(--soft);
    font-size: max(14px, 0.9em);
    scrollbar-width: thin;
  }
  code {
    margin-right: 0.5em;
    color: var(--ink);
    font: max(13px, 0.9em) var(--mono);
    overflow-wrap: anywhere;
  }
</style>
