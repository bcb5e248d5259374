<!-- The editor of exercises and designs: JavaScript, with the run's notes at their lines. Its parent is the box that scrolls. -->
<script lang="ts">
  import type { Extension } from '@codemirror/state';
  import type { EditorView } from '@codemirror/view';
  import { editedLines } from '../../exercise/outcome.ts';
  import Editor from '../Editor.svelte';
  import type { TextEdit } from '../text-edit.ts';
  import type * as JavaScript from './javascript.ts';
  import type { LineNotes } from './line-notes.ts';
  import type { ApiWord } from './vocabulary.ts';

  interface Props extends Pick<LineNotes, 'marks'>, Partial<Pick<LineNotes, 'pointers' | 'currentLine'>> {
    title: string;
    text: string;
    /** The starting code. Lines that it doesn't have are marked as changed. */
    start?: string | undefined;
    /** For a long program that runs as it is typed, in a box of a fixed height. */
    isLive?: boolean;
    /** Imports the names to complete. */
    vocabulary?: () => Promise<readonly ApiWord[]>;
    /** Without it, the text is read-only. */
    oninput?: (text: string, edit: TextEdit) => void;
    onrun?: () => void;
  }
  const {
    title,
    text,
    start,
    marks,
    pointers = [],
    currentLine,
    isLive = false,
    vocabulary,
    oninput,
    onrun,
  }: Props = $props();

  /** Later lines aren't compared with the starting code, so that pasting a huge file doesn't freeze the page. */
  const maxComparedLines = 2000;
  const edited = $derived(start === undefined ? [] : editedLines(text.split('\n', maxComparedLines).join('\n'), start));
  const problems = $derived(
    marks.flatMap(({ kind, line, text: message }) => (kind === 'error' ? { line, message } : [])),
  );
  let editor: ReturnType<typeof Editor>;
  let view = $state.raw<EditorView>();
  let commands: typeof JavaScript;

  $effect(() => view && commands.showNotes(view, { marks, pointers, edited, currentLine, isLive }));
  $effect(() => {
    if (view && currentLine) commands.revealLine(view, currentLine);
  });

  /** Puts the caret at the end of a line, counted from 1. */
  export function goTo(line: number): void {
    editor.select(text.split('\n', line).join('\n').length);
  }

  async function language(): Promise<Extension> {
    const [loaded, words = []] = await Promise.all([import('./javascript.ts'), vocabulary?.()]);
    commands = loaded;
    return loaded.javascript(words);
  }
</script>

{#if !isLive}<div class="title" aria-hidden="true">{title}</div>{/if}
<div class="code-editor" class:live={isLive}>
  <Editor bind:this={editor} bind:view label={title} {text} {language} {problems} indents {oninput} {onrun} />
</div>

<style>
  .title {
    padding: 6px 10px 0;
    color: var(--soft);
    font: 600 13px/1.2 var(--sans);
  }
  .title:not(:first-child) {
    border-top: 1px solid var(--hair);
  }
  .code-editor {
    --editor-left: 32px;
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    border-radius: 9px;
    font: 13px/20px var(--mono);
    font-variant-ligatures: none;
  }
  /* Around a live editor, the box that scrolls shows the focus. */
  .code-editor:not(.live):focus-within {
    outline: 2px solid var(--calls);
    outline-offset: -2px;
  }
  .live {
    --editor-left: 40px;
    --editor-bottom: 24px;
  }
  .code-editor :global {
    .cm-line {
      position: relative;
      display: flow-root;
    }
    .cm-line::before {
      content: attr(data-line);
      content: attr(data-line) / '';
      position: absolute;
      top: 0;
      left: 0;
      width: calc(var(--editor-left) - 10px);
      color: var(--soft);
      font-size: min(1em, 13px);
      text-align: right;
      text-indent: 0;
      white-space: nowrap;
    }
    .cm-line[data-here]::before {
      content: attr(data-here);
      content: attr(data-here) / '';
      top: 1px;
      left: calc(var(--editor-left) - 26px);
      width: 23px;
      border-radius: 8px;
      background: var(--ink);
      color: var(--ground);
      font: 700 13px/17px var(--sans);
      text-align: center;
    }
    .cm-changed {
      background: var(--wash);
      box-shadow: inset 3px 0 var(--ink);
    }
    .cm-check {
      --tone: var(--holds-ink);
    }
    .cm-fault {
      --tone: var(--waits-ink);
    }
    :is(.cm-harm, .cm-error) {
      --tone: var(--violated-ink);
    }
    .cm-line:where(.cm-check, .cm-fault, .cm-harm, .cm-error) {
      background: color-mix(in srgb, var(--tone) 11%, var(--panel));
    }
    .cm-current {
      background: color-mix(in srgb, var(--calls) 11%, var(--panel));
      box-shadow: inset 3px 0 var(--calls);
    }
    .cm-freeze,
    .cm-line[data-note]::after {
      font: 600 13px/18px var(--sans);
      letter-spacing: normal;
      white-space: normal;
    }
    .cm-freeze {
      overflow: hidden;
      border-block: 1px dashed var(--waits-ink);
      padding: 0.5em 6px 0.5em var(--editor-left);
      background: repeating-linear-gradient(
        135deg,
        color-mix(in srgb, var(--waits) 24%, transparent) 0 3px,
        transparent 3px 7px
      );
    }
    .cm-line[data-note]::after {
      content: attr(data-note);
      content: attr(data-note) / '';
    }
    .cm-comment {
      color: var(--soft);
    }
    .cm-string {
      color: var(--doubtful-ink);
    }
    .cm-keyword {
      color: var(--calls-ink);
    }
    .cm-focused :is(.cm-matchingBracket, .cm-nonmatchingBracket) {
      background: none;
    }
    .cm-focused .cm-matchingBracket {
      outline: 1px solid var(--line);
    }
  }
  .code-editor:not(.live) :global(.cm-line[data-note]::after) {
    float: right;
    margin: 1px 0 1px 8px;
    border-radius: 9px;
    padding: 0 8px;
    background: var(--tone);
    color: var(--ground);
  }
  /* It starts where the code ends, and takes the rest of the row. */
  .code-editor.live :global(.cm-line[data-note]::after) {
    position: absolute;
    bottom: 1px;
    width: -moz-available;
    width: -webkit-fill-available;
    overflow: hidden;
    color: var(--tone);
    text-indent: 12px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* The rest of a wrapped line is indented further than its start. */
  .live :global(.cm-line) {
    --hang: min((var(--indent, 0) + 2) * 1ch, 20ch);
    padding-left: calc(var(--editor-left) + var(--hang));
    text-indent: calc(-1 * var(--hang));
  }
  /* The freeze pushes the two lines apart. */
  @media (prefers-reduced-motion: no-preference) {
    .code-editor :global(.cm-freeze) {
      animation: part 0.5s ease-out;
    }
  }
  @keyframes part {
    from {
      padding-block: 0;
      line-height: 0;
    }
  }
  @media (max-width: 900px) {
    .title {
      padding-top: 3px;
    }
    .code-editor {
      --editor-left: 26px;
      letter-spacing: -0.04em;
    }
    .live {
      --editor-left: 35px;
    }
    .code-editor :global(.cm-freeze) {
      padding-block: 1px;
    }
  }
  @media (max-width: 900px) and (not (pointer: coarse)) {
    .code-editor {
      line-height: 16px;
    }
  }
  @media (min-width: 1500px) and (min-height: 900px) {
    .code-editor {
      font-size: 15px;
      line-height: 23px;
    }
  }
</style>
