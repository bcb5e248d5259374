<!-- The reader’s own run: sentences on the left, the figure on the right, the verdict under the text. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { onDestroy, onMount, tick, untrack } from 'svelte';
  import { extraHeight } from '../../../core/pictures/timeline/plan-notes.ts';
  import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
  import { placeIn, textFragment, textIn } from '../../address/text-link.ts';
  import { OpenDraft } from '../../drafts/open-draft.ts';
  import Unsaved from '../../drafts/Unsaved.svelte';
  import { isWholesale, type TextEdit } from '../../editor/text-edit.ts';
  import Figure from '../../figure/Figure.svelte';
  import { stepButtonIn } from '../../player/keys.ts';
  import { ask, createWorker, failureMessage } from '../../worker.ts';
  import ChooseTrace from '../trace/ChooseTrace.svelte';
  import DropTrace from '../trace/DropTrace.svelte';
  import type { TextAnswer } from './first-answer.ts';
  import Field from './Field.svelte';
  import { statusLineOf } from './status.ts';
  import Status from './Status.svelte';
  import { textDrafts, unsavedEntry } from './text-drafts.ts';
  import LanguageSwitch from './LanguageSwitch.svelte';
  import ShareButtons from './ShareButtons.svelte';

  interface Props {
    /** The text when the page opens. */
    opened: string;
    /** What the reader had selected in the built page's textarea. */
    selection?: readonly [start: number, end: number] | undefined;
    /** For the first example, computed when the site is built. */
    first?: TextAnswer | undefined;
    /** Its figure as SVG, in the built page until the scripts have loaded. */
    still?: string;
  }
  const props: Props = $props();
  const { selection, first, still = '' } = untrack(() => props);
  const opened = withLineFeeds(untrack(() => props.opened));

  let text = $state(opened);
  let answer = $state.raw(first?.text === opened ? first : undefined);
  /** The last answer with a figure, which stays in place, faded, while a sentence is unfinished. */
  let drawn = $state.raw(untrack(() => answer));
  /** The last answer with controls. */
  let annotated = $state.raw<TextAnswer>();
  let isWriting = $state<boolean>(false);
  /** The last text that the worker failed to run. */
  let failed = $state.raw<{ text: string; message: string }>();
  /** The last change came from a button. */
  let canUndo = $state(false);
  const openDraft = new OpenDraft(textDrafts, opened);
  let field: ReturnType<typeof Field>;
  let view = $state.raw<EditorView>();
  let done = $state('');
  let page = $state<HTMLElement>();
  /** Undefined while the timeline is shown instead of the debugger. */
  let place = $state.raw(still ? undefined : placeIn(location.hash));
  const isStepping = $derived(place !== undefined);
  const worker = createWorker<string, TextAnswer>(
    () => new Worker(new URL('./play.worker.ts', import.meta.url), { type: 'module' }),
  );

  const current = $derived(answer?.text === text ? answer : undefined);
  const failure = $derived(failed?.text === text ? failed.message : '');
  /** Whether other scripts can be downloaded without delaying the first answer. */
  const hasAnswered = $derived(annotated !== undefined || failed !== undefined);
  const isEmpty = $derived(text.trim() === '');
  /** Until this text has its answer, unchanged lines keep their diagnostics. */
  const diagnostics = $derived(
    isEmpty || !answer ? [] : answer.diagnostics.filter(({ line }) => isSame(line, answer!.text)),
  );
  const status = $derived(
    isWriting && diagnostics.length > 0 ? undefined : statusLineOf(current ?? { text, diagnostics: [] }),
  );
  const isStale = $derived(isEmpty || (answer !== undefined && !answer.figure));
  /** The answer whose figure is shown, faded, while this text has none. */
  const before = $derived(isEmpty ? first : diagnostics.some(({ replacesText }) => replacesText) ? undefined : drawn);
  const shown = $derived(isStale ? before : drawn);
  const figure = $derived(shown?.figure);
  /** A row for each call needs more height than a phone’s usual figure has. */
  const isTall = $derived(figure?.lanes.some(({ rows }) => rows > 10));
  const extraPx = $derived(figure ? extraHeight(figure, { width: 320 }) : 0);
  const title = $derived(answer?.title);

  /** The jobs that the worker hasn't finished. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- nothing is rendered from it
  const running = new Set<object>();
  /** How long a text waits for the worker to drop an earlier one. */
  const patienceMs = 1500;
  let watchdog: ReturnType<typeof setTimeout> | undefined;

  // Selecting renders at once, which Svelte doesn't allow while it is mounting.
  onMount(() => queueMicrotask(() => selection && field.select(...selection)));
  onDestroy(() => {
    clearTimeout(watchdog);
    worker.stop();
  });

  // Runs before rendering, so that the page and the worker read the text at the same time. The first text is sent even if its answer
  // is known: that warms up the worker.
  $effect.pre(() => void run(text));

  /** Earlier jobs aren't aborted at once: the worker drops stale ones itself, and stays warm. One that doesn't is replaced. */
  async function run(source: string): Promise<void> {
    const job = {};
    running.add(job);
    clearTimeout(watchdog);
    watchdog = setTimeout(replaceIfStuck, patienceMs);
    try {
      for await (const reply of ask(worker, source)) {
        answer = reply.text === answer?.text ? { ...answer, ...reply } : reply;
        if (answer.figure) drawn = answer;
        if (reply.controls) annotated = answer;
        failed = undefined;
      }
    } catch (error) {
      failed = { text: source, message: failureMessage(error) };
    } finally {
      running.delete(job);
    }
  }

  function replaceIfStuck(): void {
    if (running.size < 2) return;
    running.clear();
    worker.stop();
    void run(text);
  }

  $effect(() => {
    if (isInAddress()) return;
    // Safari allows a hundred changes of the address in 30 s.
    const timer = setTimeout(writeAddress, 400);
    return () => clearTimeout(timer);
  });

  /** A link or a draft may have Windows line ends. The editor has none, and offsets must agree with it. */
  function withLineFeeds(source: string): string {
    return source.replace(/\r\n?/g, '\n');
  }

  function isSame(line: number, before: string): boolean {
    return text.split('\n')[line - 1] === before.split('\n')[line - 1];
  }

  function isInAddress(): boolean {
    // Reads both, so that the effect above depends on both.
    return textFragment(text, place) === textFragment(textIn(location.hash) ?? opened, placeIn(location.hash));
  }

  function readAddress(): void {
    place = placeIn(location.hash);
    text = withLineFeeds(textIn(location.hash) ?? opened);
    openDraft.open(text);
    [canUndo, isWriting] = [false, false];
    if (isStepping) view?.contentDOM.blur();
  }

  function entryState(): string | null {
    return openDraft.draft && textDrafts.hasUnsaved ? unsavedEntry : null;
  }

  function writeAddress(): void {
    if (!isInAddress()) history.replaceState(entryState(), '', textFragment(text, place));
  }

  /** Shows another text, and leaves the reader's draft as it is. */
  function open(other: string): void {
    const next = withLineFeeds(other);
    writeAddress();
    openDraft.open(next);
    put(next);
    if (next === '') field.select(0);
  }

  /** Replaces the text. Ctrl+Z and the back button bring it back. */
  function put(next: string): void {
    writeAddress();
    change(next);
    history.pushState(entryState(), '', textFragment(next, place));
    void keepFocus();
  }

  /** The editor makes each change one step of its history. */
  function change(next: string): void {
    openDraft.edit(next, isWholesale(text, next));
    [text, canUndo, isWriting] = [next, true, false];
  }

  function show(stage: boolean): void {
    if (stage === isStepping) return;
    writeAddress();
    place = stage ? { goal: 'start' } : undefined;
    history.pushState(entryState(), '', textFragment(text, place));
  }

  function showFailure(): void {
    show(true);
    place = { goal: 'failure' };
  }

  function undo(step: 'undo' | 'redo' = 'undo'): void {
    field.takeStep(step);
    void keepFocus();
  }

  /** The button that was pressed may be gone. */
  async function keepFocus(): Promise<void> {
    await tick();
    if (document.activeElement !== document.body) return;
    const button = stepButtonIn(page!);
    if (button) button.focus({ preventScroll: true });
    else field.focus();
  }

  /** Ctrl+Z also works while the focus is on a button. */
  function pressKey(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'z') return;
    // The search has a field of its own.
    if (event.target instanceof HTMLTextAreaElement) return;
    event.preventDefault();
    undo(event.shiftKey ? 'redo' : 'undo');
  }

  function edit(next: string, how: TextEdit): void {
    [text, canUndo] = [next, false];
    openDraft.edit(next, how.isWholesale);
    requestAnimationFrame(keepLineInView);
  }

  function followCaret({ key }: KeyboardEvent): void {
    if (/^(Arrow|End|PageDown)/.test(key)) keepLineInView();
  }

  /** The verdict covers the lower end of a small window: the line at the caret is scrolled to above it. */
  function keepLineInView(): void {
    const caret = view?.hasFocus && view.coordsAtPos(view.state.selection.main.head);
    if (!caret) return;
    const hiddenPx = caret.bottom + 20 - page!.querySelector('.saying')!.getBoundingClientRect().top;
    if (hiddenPx > 0) scrollBy(0, hiddenPx);
  }
  // A verdict with a button is taller than one without.
  $effect(() => {
    if (status) requestAnimationFrame(keepLineInView);
  });

  /** For screen readers, once the reader pauses. */
  let announced = $state('');
  $effect(() => {
    if (!status) announced = '';
    if (!status || isWriting) return;
    const next = [status.lead, status.message, status.action?.label].filter(Boolean).join(' ');
    const timer = setTimeout(() => (announced = next), 1000);
    return () => clearTimeout(timer);
  });

  async function savePicture(): Promise<void> {
    // Loaded on demand, to keep it out of the scripts that a link waits for.
    const saver = await import('./save-picture.ts');
    if (current?.figure) saver.savePicture(current.figure, title);
  }
</script>

<svelte:head><title>{title ?? 'Your own run'} · Zootrope</title></svelte:head>
<svelte:window onkeydown={pressKey} onkeyup={followCaret} onpagehide={writeAddress} onpopstate={readAddress} />

<div class="write" bind:this={page}>
  <div class="top">
    <LanguageSwitch current="Sentences" />
    <h1>Your own run, in a few sentences</h1>
    <p id="how" class="muted">Press a word, drag a number, or type what happened: one sentence per line.</p>
    {#if textDrafts.hasUnsaved}<Unsaved />{/if}
  </div>
  <div class="words">
    <Field
      bind:this={field}
      bind:isWriting
      bind:view
      {text}
      isWanted={hasAnswered}
      oninput={edit}
      onput={put}
      {diagnostics}
      inStatus={status?.is === 'mistaken' ? diagnostics[0] : undefined}
      judged={current?.judged ?? []}
      warnings={current?.warnings}
      untested={current?.untested ?? []}
      example={exampleTexts[0]!.text}
    >
      {#if annotated && view}
        {#await import('./controls/Controls.svelte') then { default: Controls }}
          <Controls {text} {view} answer={annotated} onput={put} onstep={change} />
        {/await}
      {/if}
    </Field>
  </div>
  <Status
    status={failure ? { is: 'open', message: `The run failed: ${failure}.` } : status}
    {canUndo}
    onput={put}
    onundo={() => undo()}
    onfailure={showFailure}
  />
  <figure
    class="run stack"
    class:other={isStale}
    class:stepping={isStepping}
    class:tall={isTall}
    style:--extra="{extraPx}px"
  >
    <figcaption class="row">
      <span>{title}</span>
      <button type="button" class="no-print" onclick={() => show(!isStepping)}>
        {isStepping ? 'Show the timeline' : 'Step through it'}
      </button>
    </figcaption>
    {#if answer && isStale && !isEmpty}
      {#await import('./controls/Nearest.svelte') then { default: Nearest }}
        <Nearest {answer} before={before?.text} onput={open} />
      {/await}
    {/if}
    {#if figure && isStale}<p>{isEmpty ? 'The run of the example' : 'The run before this change'}</p>{/if}
    <div class="drawing still" inert={isStale && isStepping}>
      {#if still}
        <!-- eslint-disable-next-line svelte/no-at-html-tags -- made when the site is built -->
        {@html still}
      {:else if shown && place !== undefined}
        {#await import('./TextDebugger.svelte') then { default: Debugger }}
          <Debugger text={shown.text} isCurrent={shown.text === text} bind:place onput={put} />
        {:catch}
          <p role="alert">The stage didn’t load. Try reloading the page.</p>
        {/await}
      {:else if figure}
        <Figure {figure} title={title ?? 'Your run'} />
      {/if}
    </div>
  </figure>
  <ShareButtons
    fragment={() => textFragment(text, place)}
    fence={() => `\`\`\`zootrope\n${text.trim()}\n\`\`\`\n`}
    save={current?.figure && savePicture}
    ondone={(message) => (done = message)}
  />
  <nav class="no-print" aria-label="Examples">
    <h2>Start with</h2>
    <ul class="wrap">
      <li><button type="button" aria-pressed={isEmpty} onclick={() => open('')}>A blank scenario</button></li>
      {#each exampleTexts as example (example.name)}
        <li>
          <button type="button" aria-pressed={text === example.text} onclick={() => open(example.text)}>
            {example.name}
          </button>
        </li>
      {/each}
      {#if hasAnswered}
        {#await import('./DraftPicker.svelte') then { default: DraftPicker }}
          <DraftPicker {text} {openDraft} onopen={open} />
        {/await}
      {/if}
      <li>
        <ChooseTrace>
          {#snippet button(choose)}<button type="button" onclick={choose}>
              A trace of your code or a real run …
            </button>{/snippet}
        </ChooseTrace>
      </li>
    </ul>
    <p>
      Read the <a class="link" href="./manual-sentences-start.html#the-rules-of-a-sentence">language reference</a>, or
      turn knobs in the
      <a class="link" href="./explore.html#/playground">playground</a>.
    </p>
  </nav>
  <div class="unseen" role="status">{done || announced}</div>
</div>
<DropTrace />

<style>
  .write {
    display: grid;
    grid-template: auto auto auto auto 1fr / clamp(400px, 42vw, 540px) minmax(0, 1fr);
    gap: 0 48px;
    min-height: calc(100dvh - 56px);
    padding: 8px 0 20px;
  }
  .write > :global(*) {
    grid-column: 1;
  }
  h1 {
    padding: 0;
    font-size: 23px;
    font-weight: 640;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  .top p {
    margin: 2px 0 10px;
  }
  .run {
    position: sticky;
    top: 12px;
    grid-row: 1 / 6;
    grid-column: 2;
    align-self: start;
    height: calc(100dvh - 84px);
    min-height: 460px;
    min-width: 0;
  }
  .stepping {
    height: calc(100dvh - 68px);
    margin-bottom: -16px;
  }
  figcaption {
    justify-content: space-between;
    gap: 16px;
    padding-bottom: 10px;
    font-weight: 600;
    font-size: 19px;
    line-height: 1.3;
    text-wrap: balance;
  }
  .stepping figcaption {
    padding-bottom: 2px;
  }
  figcaption button {
    flex: none;
    height: 40px;
    padding: 0 14px;
    border: 1px solid var(--ink);
    border-radius: 10px;
    font: 600 15px/1 var(--sans);
  }
  figcaption button:hover {
    background: var(--wash);
  }
  .run p {
    position: absolute;
    z-index: 1;
    top: 46%;
    left: 50%;
    border: 1px solid var(--line);
    border-radius: 8px;
    padding: 8px 14px;
    background: var(--ground);
    font: 600 15px/1.3 var(--sans);
    white-space: nowrap;
    translate: -50%;
  }
  .other figcaption span {
    visibility: hidden;
  }
  .drawing {
    flex: 1;
    min-height: 0;
    transition: opacity 0.2s;
  }
  .other .drawing {
    opacity: 0.3;
  }
  nav {
    display: block;
    align-self: end;
    border-top: 1px solid var(--hair);
    padding-top: 12px;
    color: var(--soft);
    font: 15px/1.3 var(--sans);
  }
  h2 {
    font: 13px/1.4 var(--sans);
  }
  ul {
    gap: 0 20px;
  }
  nav button {
    height: 40px;
    white-space: nowrap;
  }
  nav p {
    padding: 8px 0;
  }
  nav :is(button, a):hover,
  nav button[aria-pressed='true'] {
    color: var(--ink);
  }
  nav button[aria-pressed='true'] {
    box-shadow: inset 0 -2px var(--ink);
  }
  /* The page stops growing at this width, but the stage can use the right margin. */
  @media screen and (min-width: 1281px) {
    .stepping .drawing {
      margin-right: max(-400px, 640px - 50vw);
    }
  }
  @media (max-width: 900px) {
    .write {
      display: block;
      padding-top: 0;
    }
    h1 {
      font-size: 19px;
    }
    .top p {
      margin-bottom: 6px;
      font-size: 14px;
    }
    .run {
      position: relative;
      top: 0;
      height: calc(318px + var(--extra));
      min-height: 0;
      margin-top: 10px;
    }
    .tall {
      height: calc(480px + var(--extra));
    }
    .stepping {
      height: clamp(480px, 100svh - 16px, 720px);
      margin-bottom: 0;
    }
    figcaption {
      padding-bottom: 8px;
      font-size: 16px;
    }
    nav {
      margin-top: 10px;
    }
    nav button {
      height: 44px;
    }
  }
  @media print {
    .write {
      display: block;
    }
    .run {
      position: static;
      height: calc(420px + var(--extra));
      break-inside: avoid;
    }
    .run :global(svg) {
      width: 100%;
      height: 100%;
    }
  }
</style>
