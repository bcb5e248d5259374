<!--
  The base of every editor. It downloads CodeMirror when it is about to be seen. Until then, and if the download fails, a
  textarea works in its place.

  It grows with its text and inherits its font. The box around it scrolls, shows the focus, and may set the padding with
  `--editor-top`, `--editor-right`, `--editor-bottom` and `--editor-left`.
-->
<script lang="ts">
  import type { Extension } from '@codemirror/state';
  import type { EditorView, ViewUpdate } from '@codemirror/view';
  import { flushSync, untrack } from 'svelte';
  import { on } from 'svelte/events';
  import type { EditorProblem } from './problem.ts';
  import { isWholesale, type TextEdit } from './text-edit.ts';
  import type * as View from './view.ts';

  interface Props {
    /** The accessible name. */
    label: string;
    /** The ids of the elements that describe the editor. */
    describedBy?: string | undefined;
    /** When the page changes it, the change is one step that the reader can undo. */
    text: string;
    /** Imports the language's extensions, which include its sources of completions. */
    language: () => Promise<Extension>;
    /** Leave it out if the language sets the diagnostics itself. */
    problems?: readonly EditorProblem[];
    /** By default, whether there are problems. */
    isInvalid?: boolean;
    /** For the textarea. CodeMirror's placeholder is one of the language's extensions. */
    placeholder?: string | undefined;
    /** While it is false, only the focus starts the download. */
    isWanted?: boolean;
    /** Whether Tab indents while the reader is editing. */
    indents?: boolean;
    /** Set once CodeMirror has taken over. */
    view?: EditorView | undefined;
    /** Without it, the text is read-only. */
    oninput?: ((text: string, edit: TextEdit) => void) | undefined;
    /** Called for Ctrl+Enter. */
    onrun?: (() => void) | undefined;
  }
  let {
    label,
    describedBy,
    text,
    language,
    problems,
    isInvalid = (problems?.length ?? 0) > 0,
    placeholder,
    isWanted = true,
    indents = false,
    view = $bindable(),
    oninput,
    onrun,
  }: Props = $props();

  const id = $props.id();
  let root: HTMLElement;
  let field = $state<HTMLTextAreaElement>();
  let loaded = $state.raw<{ commands: typeof View; view: EditorView }>();
  let isNear = $state(false);
  let isLoading = false;
  let isComposing = false;
  /** From the first click or edit until Escape, so that somebody who tabs through the page isn't caught. */
  let isEditing = $state(false);
  /** The texts before and after each change that the page made to the textarea. */
  const earlier = [untrack(() => text)];
  let typed = earlier[0]!;
  /** How much of the textarea was selected before its latest edit. */
  let selectedCharacters = 0;

  const canIndent = $derived(indents && oninput !== undefined && loaded !== undefined);
  const attributes = $derived({
    'aria-label': label,
    'aria-describedby': [`${id}-problems`, describedBy, canIndent && `${id}-keys`].filter(Boolean).join(' '),
    'aria-invalid': isInvalid ? ('true' as const) : ('false' as const),
  });

  $effect(() => {
    if (isNear && isWanted) untrack(() => void load());
  });
  $effect(() => {
    if (loaded) loaded.commands.setText(loaded.view, text);
    else if (text !== typed) earlier.push(typed, (typed = text));
  });
  $effect(() => loaded?.commands.setAttributes(loaded.view, attributes));
  $effect(() => problems && loaded?.commands.setProblems(loaded.view, problems));

  /** Gives the editor the focus, and selects a range of its text. */
  export function select(anchor: number, head = anchor): void {
    // The caller may have changed the text just now.
    flushSync();
    field?.setSelectionRange(anchor, head);
    field?.focus({ preventScroll: true });
    if (!loaded) return;
    const { length } = loaded.view.state.doc;
    const selection = { anchor: Math.min(anchor, length), head: Math.min(head, length) };
    loaded.view.dispatch({ selection, scrollIntoView: true });
    loaded.view.focus();
  }

  async function load(): Promise<void> {
    if (isLoading) return;
    isLoading = true;
    const parts = await Promise.all([import('./view.ts'), language()]).catch(() => undefined);
    // The textarea goes on working, and tries again when it next gets the focus.
    if (!parts) return void (isLoading = false);
    // Moving the focus would break off a word that an input method is composing.
    if (isComposing) await new Promise((done) => field?.addEventListener('compositionend', () => setTimeout(done)));
    if (field) takeOver(field, ...parts);
  }

  function takeOver(textarea: HTMLTextAreaElement, commands: typeof View, extensions: Extension): void {
    const { value, selectionStart: start, selectionEnd: end, selectionDirection } = textarea;
    const created = commands.createView(root, {
      texts: [...earlier, value],
      extensions,
      isReadOnly: !oninput,
      takesTab: () => canIndent && isEditing,
      onedit: editView,
      onrun: () => onrun?.(),
    });
    commands.setAttributes(created, attributes);
    const [anchor, head] = selectionDirection === 'backward' ? [end, start] : [start, end];
    const hasFocus = document.activeElement === textarea;
    if (hasFocus) {
      created.dispatch({ selection: { anchor, head } });
      created.focus();
    }
    loaded = { commands, view: created };
    view = created;
    flushSync();
  }

  function editField(next: string): void {
    edit(next, { isWholesale: isWholesale(typed, next, selectedCharacters) });
  }

  function editView(update: ViewUpdate, crossesPageChange: boolean): void {
    const { startState, state } = update;
    const { from, to } = startState.selection.main;
    // A selection that is still there was indented or moved, and not overwritten.
    const overwritten = state.selection.main.empty ? to - from : 0;
    const next = state.doc.toString();
    edit(next, { update, crossesPageChange, isWholesale: isWholesale(startState.doc.toString(), next, overwritten) });
  }

  function edit(next: string, how: TextEdit): void {
    typed = next;
    isEditing = true;
    oninput?.(next, how);
  }

  function onkeydown(event: KeyboardEvent): void {
    // The page's shortcuts are plain letters and arrows.
    event.stopPropagation();
    if (event.defaultPrevented || event.isComposing) return;
    if (event.key === 'Escape' && canIndent && isEditing) isEditing = false;
    else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) onrun?.();
    else return;
    event.preventDefault();
  }

  function start(node: HTMLElement): () => void {
    const observer = new IntersectionObserver((entries) => (isNear = entries.at(-1)!.isIntersecting), {
      rootMargin: '300px',
    });
    observer.observe(node);
    const listeners = [
      on(node, 'keydown', onkeydown),
      on(node, 'pointerdown', () => (isEditing = true)),
      on(node, 'focusout', ({ relatedTarget }) => {
        // Removing the textarea fires this event while Svelte is rendering.
        if (!node.contains(relatedTarget as Node | null)) untrack(() => (isEditing = false));
      }),
    ];
    return () => {
      observer.disconnect();
      for (const stop of listeners) stop();
      loaded?.view.destroy();
    };
  }
</script>

<div class="text-editor" bind:this={root} {@attach start}>
  {#if !loaded}
    <div class="stand-in">
      <!-- It gives the textarea the height of its text. -->
      <div aria-hidden="true">{`${text || (placeholder ?? '')}\n`}</div>
      <textarea
        bind:this={field}
        bind:value={() => text, editField}
        {placeholder}
        readonly={!oninput}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"
        {...{ autocorrect: 'off' }}
        {...attributes}
        onfocus={load}
        onbeforeinput={() => (selectedCharacters = field!.selectionEnd - field!.selectionStart)}
        oncompositionstart={() => (isComposing = true)}
        oncompositionend={() => (isComposing = false)}></textarea>
    </div>
  {/if}
  <span id="{id}-problems" hidden>{problems?.map(({ line, message }) => `Line ${line}: ${message}`).join(' ')}</span>
  {#if canIndent}
    <p id="{id}-keys" class="keys" class:shown={isEditing}>Tab indents. To leave, press Esc, then Tab.</p>
  {/if}
</div>

<style>
  .text-editor {
    --option-padding: 3px;
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    min-width: 0;
    cursor: text;
  }
  .stand-in {
    position: relative;
    flex: 1 0 auto;
  }
  .stand-in > * {
    box-sizing: border-box;
    padding: var(--editor-top, 4px) var(--editor-right, 6px) var(--editor-bottom, 4px) var(--editor-left, 6px);
    font: inherit;
    letter-spacing: inherit;
    white-space: break-spaces;
    overflow-wrap: anywhere;
    tab-size: 2;
  }
  .stand-in > div {
    visibility: hidden;
  }
  textarea {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    border: 0;
    outline: none;
    overflow: hidden;
    background: none;
    color: var(--ink);
    resize: none;
  }
  textarea::placeholder {
    color: var(--soft);
  }
  .keys {
    position: sticky;
    bottom: 0;
    order: 1;
    align-self: end;
    margin: -20px 0 0;
    border-radius: 6px 0 0;
    padding: 0 10px;
    background: var(--wash);
    color: var(--soft);
    font: 13px/20px var(--sans);
    letter-spacing: normal;
    pointer-events: none;
    visibility: hidden;
  }
  @media (pointer: fine) {
    .keys.shown {
      visibility: visible;
    }
  }
  @media (pointer: coarse) {
    .text-editor {
      --option-padding: 10px;
      /* iOS zooms in on a field whose type is smaller. */
      font-size: max(16px, 1em);
    }
  }
</style>
