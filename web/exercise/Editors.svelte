<!-- An exercise's editors. They follow the run: who is at which line, where the fault strikes, and which line does the harm. -->
<script lang="ts">
  import { initialOf } from '../../core/pictures/stage/paint/pen.ts';
  import { momentOf } from '../../core/pictures/stage/paint/playback.ts';
  import { valueAt } from '../../core/pictures/stage/track.ts';
  import { wordsOf } from '../../core/text/verdict.ts';
  import { callWords } from '../editor/code/call-words.ts';
  import CodeEditor from '../editor/code/CodeEditor.svelte';
  import type { CodeAttempts } from './attempts.svelte.ts';

  const { attempts, onrun }: { attempts: CodeAttempts; onrun: () => void } = $props();
  const { player, draft, verdict } = $derived(attempts);
  const { start, titles, calls } = $derived(attempts.prepared.task);
  const parts = $derived((['code', 'store'] as const).filter((part) => start[part] !== undefined));
  const take = $derived(verdict && attempts.runs.shown?.take);
  const isUnderWay = $derived(player.status.isUnderWay);
  const hasStruck = $derived(Math.ceil(player.frame?.atMs ?? 0) >= (take?.faultMs ?? 0));
  /** Without the line, which the verdict names before it. */
  const errorMessage = $derived(verdict ? wordsOf(verdict).replace(/^.*?Line \d+[^:]*: /s, '') : '');
  const marks = $derived(
    [take?.overtakenCheck ?? [], verdict?.marks ?? []]
      .flat()
      .filter(({ kind }) => !isUnderWay || (hasStruck && (kind === 'fault' || kind === 'check')))
      .map((mark) => (mark.kind === 'error' ? { ...mark, text: errorMessage } : mark)),
  );
  const pointers = $derived.by(() => {
    if (!take || !player.frame) return [];
    const { stage, position } = player.frame;
    const { now } = momentOf(stage, position);
    return stage.boxes
      .filter((box) => box.kind === 'card')
      .filter(({ listing }) => listing.lines.length > 0)
      .map(({ name, line }) => ({ letter: initialOf(name), at: valueAt(line, now) }));
  });
  const vocabulary = () => Promise.resolve(callWords(calls));
</script>

<div class="editors">
  {#each parts as part (part)}
    <CodeEditor
      title={titles[part]!}
      text={draft.source[part]!}
      start={start[part]!}
      marks={marks.filter((mark) => mark.part === part)}
      pointers={part === 'code' ? pointers : []}
      {vocabulary}
      oninput={(text, edit) => attempts.type(part, text, edit)}
      {onrun}
    />
  {/each}
</div>

<style>
  /* Typed code can be of any length. */
  .editors {
    position: relative;
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    min-height: 0;
    overflow-y: auto;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--panel);
    scrollbar-width: thin;
  }
</style>
