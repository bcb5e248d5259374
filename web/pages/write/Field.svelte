<!-- The editor of sentences, with the mistakes and verdicts of its lines. -->
<script lang="ts">
  import type { EditorView, ViewUpdate } from '@codemirror/view';
  import { onDestroy, type Snippet, untrack } from 'svelte';
  import type { TextChoice } from '../../../core/authoring/language/edit/index.ts';
  import Editor from '../../editor/Editor.svelte';
  import type { TextEdit } from '../../editor/text-edit.ts';
  import LineNotes from './editor/LineNotes.svelte';
  import { mistakesIn } from './editor/mistakes.ts';
  import type * as Sentences from './editor/sentences.ts';
  import type { TextAnswer } from './first-answer.ts';

  interface Props extends Pick<TextAnswer, 'diagnostics' | 'judged' | 'untested' | 'warnings'> {
    text: string;
    /** The diagnostic that the status line shows, which isn’t repeated here. */
    inStatus: TextAnswer['diagnostics'][number] | undefined;
    /** Shown in grey while the field is empty. */
    example: string;
    /** The line at the caret isn’t corrected until the reader pauses. */
    isWriting: boolean;
    /** Whether CodeMirror can be downloaded without delaying the first answer. */
    isWanted: boolean;
    view: EditorView | undefined;
    /** The reader has edited the text, or undone a change. */
    oninput: (text: string, edit: TextEdit) => void;
    /** A correction or a completion was accepted. */
    onput: (text: string) => void;
    /** The controls, in a row under the text. */
    children: Snippet;
  }
  let {
    text,
    isWriting = $bindable(),
    view = $bindable(),
    isWanted,
    diagnostics,
    inStatus,
    judged,
    untested,
    warnings,
    example,
    oninput,
    onput,
    children,
  }: Props = $props();

  let editor: ReturnType<typeof Editor>;
  let sentences: typeof Sentences | undefined;
  let layout = $state.raw<{ view: EditorView }>();
  let caretLine = $state(0);
  /** Presses of Undo and Redo, which wait here until CodeMirror has loaded. */
  let steps = $state.raw<('undo' | 'redo')[]>([]);
  let pauseTimer: ReturnType<typeof setInterval> | undefined;

  const finished = $derived(diagnostics.filter(({ line }) => !(isWriting && line === caretLine)));
  const mistakes = $derived(mistakesIn(text, finished));
  /** These are listed under the text, because only one row of small type fits between two lines. */
  const errors = $derived(finished.filter((each) => each !== inStatus && each.suggestion === undefined));
  /** A list of completions would cover its message, so none opens unless the reader asks for it. */
  const hasMistakeElsewhere = $derived(diagnostics.some(({ line }) => line !== caretLine));

  // Until CodeMirror has measured its lines, their heights are guesses, and a note would jump.
  $effect(() => view?.requestMeasure({ read: (measured) => measured, write: (view) => (layout = { view }) }));
  $effect(() => view && sentences!.showMistakes(view, mistakes, onput));
  $effect(() => {
    if (view && hasMistakeElsewhere) untrack(() => sentences!.closeCompletion(view!));
  });
  $effect(() => {
    if (!view || steps.length === 0) return;
    for (const step of steps) untrack(() => sentences![step](view!));
    steps = [];
  });
  onDestroy(() => clearInterval(pauseTimer));

  export function takeStep(step: 'undo' | 'redo'): void {
    steps = [...steps, step];
  }

  /** Gives the editor the focus, and selects a range of its text. */
  export function select(anchor: number, head?: number): void {
    editor.select(anchor, head);
  }

  /** Gives the editor the focus. On a phone, no keyboard comes up until the reader taps the text. */
  export function focus(): void {
    if (!view) return select(text.length);
    view.contentDOM.inputMode = 'none';
    view.focus();
  }

  async function language() {
    sentences = await import('./editor/sentences.ts');
    return sentences.sentences({ example, mayOffer: () => untrack(() => !hasMistakeElsewhere), oncomplete, onupdate });
  }

  function oncomplete(choice: TextChoice): void {
    onput(choice.text);
    select(choice.caret);
  }

  function onupdate({ view, state, geometryChanged, viewportChanged, focusChanged }: ViewUpdate): void {
    // Svelte's effects cause updates too, and must not come to depend on what is read here.
    untrack(() => {
      caretLine = state.doc.lineAt(state.selection.main.head).number;
      if (layout && (geometryChanged || viewportChanged)) layout = { view };
      if (focusChanged && !view.hasFocus) finish();
    });
  }

  function edit(next: string, how: TextEdit): void {
    const { update } = how;
    const isWhole = (event: string) => update?.transactions.some((each) => each.isUserEvent(event));
    const endsLine = update && update.state.doc.lines > update.startState.doc.lines;
    finish();
    isWriting = !endsLine && !['input.paste', 'input.drop', 'move', 'undo', 'redo'].some(isWhole);
    // A sentence is still being written while its list of completions is open, or on its way.
    if (isWriting) pauseTimer = setInterval(() => (view && sentences!.completionStatus(view.state)) || finish(), 900);
    oninput(next, how);
  }

  function finish(): void {
    clearInterval(pauseTimer);
    isWriting = false;
  }
</script>

<div class="field">
  <div class="text">
    <Editor
      bind:this={editor}
      bind:view
      label="Your scenario, one sentence per line"
      describedBy="how errors keys"
      placeholder={example}
      isInvalid={diagnostics.length > 0 && !isWriting}
      isWanted={isWanted || steps.length > 0}
      {text}
      {language}
      oninput={edit}
    />
  </div>
  {#if layout}<LineNotes {layout} {mistakes} {judged} {untested} {warnings} {onput} />{/if}
  <div id="errors" class="no-print">
    {#each errors as error (error)}<div>Line {error.line}: {error.message}.</div>{/each}
  </div>
  {@render children()}
</div>

<style>
  .field {
    display: grid;
    /* The last row keeps room for the controls, which load later. */
    grid-template: auto auto minmax(var(--controls, 102px), auto) / minmax(0, 1fr);
    position: relative;
    --editor-top: 0px;
    --editor-right: 0px;
    --editor-bottom: 12px;
    --editor-left: 18px;
  }
  .text {
    font: 19px/42px var(--serif);
    /* Wrapped rows are indented, so that a sentence is seen as one. */
    text-indent: 24px hanging each-line;
  }
  .text :global(textarea) {
    text-indent: inherit;
  }
  #errors div {
    padding-bottom: 10px;
    color: var(--violated-ink);
    font: 500 14px/18px var(--sans);
    overflow-wrap: anywhere;
  }
  @media (max-width: 900px) {
    .field {
      --editor-left: 14px;
    }
    .text {
      font: 17px/40px var(--serif);
      text-indent: 18px hanging each-line;
    }
  }
  @media (pointer: coarse) {
    .field {
      --controls: 126px;
    }
  }
  /* Beside the figure, the assumptions take three lines. */
  @media (min-width: 901px) {
    .field {
      --controls: 130px;
    }
  }
</style>
