<!-- Turns the words of the field into controls: lists, numbers and new lines. Loaded after the first verdict. -->
<script lang="ts">
  import { closeCompletion, startCompletion } from '@codemirror/autocomplete';
  import type { EditorView } from '@codemirror/view';
  import { flushSync } from 'svelte';
  import { on } from 'svelte/events';
  import type { TextChoice, Control } from '../../../../core/authoring/language/edit/index.ts';
  import { failureMessage } from '../../../worker.ts';
  import { markControls, markUnder } from '../editor/control-marks.ts';
  import type { TextAnswer } from '../first-answer.ts';
  import Assumptions from './Assumptions.svelte';
  import ChoiceList from './ChoiceList.svelte';
  import { askEditor } from './editor.ts';
  import { linkList, type OpenList } from './list.ts';
  import { carryOver } from './marks.ts';
  import { editNumber, type NumberEdit } from './number-edit.svelte.ts';

  interface Props {
    text: string;
    view: EditorView;
    /** The latest answer that has controls, which may be for an earlier text. */
    answer: TextAnswer;
    onput: (text: string) => void;
    /** A number has changed. */
    onstep: (text: string) => void;
  }
  const { text, view, answer, onput, onstep }: Props = $props();

  type Corner = Pick<DOMRect, 'left' | 'bottom'>;

  const lineKinds = ['fault', 'expect', 'participant', 'setting'] as const;
  const arrowSteps: Partial<Record<string, number>> = { ArrowUp: 1, ArrowDown: -1 };
  const stepPx = 10;

  let list = $state.raw<OpenList>();
  let active = $state(-1);
  /** The number that ↑ and ↓ change. A caret that only passes through on its way up or down doesn’t pick one. */
  let picked = $state.raw<NumberEdit>();
  let notice = $state('');
  /** Counts the requests for a list, so that a late reply opens nothing. */
  let request = 0;
  let down = { x: 0, y: 0 };
  /** Where the pointer was at the last step of a drag. */
  let dragX: number | undefined;
  /** Whether the last press began on a number. A finger's mouse events come after its drag has ended. */
  let isOnNumber = false;

  const field = $derived(view.contentDOM);
  const controls = $derived(carryOver(answer.controls ?? [], answer.text, text));
  const number = $derived(picked && numberAt(picked.from));
  const announced = $derived(list ? `${list.label}: ${list.choices.length}` : number ? wordsOf(number) : '');

  $effect(() => {
    const warmUp = () => void askEditor('warmUp').catch(report);
    const removers = [
      // CodeMirror leaves an event alone if its default has been prevented on the way down.
      on(view.dom, 'keydown', pressKey, { capture: true }),
      on(view.dom, 'mousedown', pressMouse, { capture: true }),
      on(field, 'keyup', pickAtCaret),
      on(field, 'beforeinput', reset),
      on(field, 'pointerdown', pressPointer),
      on(field, 'pointermove', drag),
      on(field, 'lostpointercapture', () => (dragX = undefined)),
      on(field, 'click', pressWord),
      on(field, 'blur', leave),
      on(field, 'focus', warmUp, { once: true }),
      on(view.dom, 'pointerenter', warmUp, { once: true }),
    ];
    return () => removers.forEach((remove) => remove());
  });

  $effect(() => (list && !list.button ? linkList(field, active) : undefined));

  $effect(() => markControls(view, controls, number));
  // The choices are whole texts, which would take back any change that was made since.
  $effect(() => {
    void text;
    return close;
  });

  function wordsOf({ from, to }: Control): string {
    return text.slice(from, to);
  }

  function controlAt(offset = -1): Control | undefined {
    return controls.find(({ from, to }) => from <= offset && offset <= to);
  }

  function numberAt(offset: number | undefined): Control | undefined {
    const control = controlAt(offset);
    return control?.kind === 'number' ? control : undefined;
  }

  function controlUnder(event: MouseEvent): Control | undefined {
    const from = markUnder(view, event);
    return controls.find((control) => control.from === from);
  }

  /** @returns undefined while text is selected. */
  function caretOf({ state }: EditorView): number | undefined {
    return state.selection.main.empty ? state.selection.main.head : undefined;
  }

  /** CodeMirror has no box for a word that is far from the window. */
  function boxAt(offset: number): Corner {
    return view.coordsAtPos(offset) ?? field.getBoundingClientRect();
  }

  function placeUnder({ left, bottom }: Corner): { x: number; y: number } {
    const origin = view.dom.getBoundingClientRect();
    return { x: left - origin.left, y: bottom - origin.top };
  }

  function report(error: unknown): void {
    notice = `The controls failed: ${failureMessage(error)}.`;
  }

  function close(): void {
    request++;
    [list, notice] = [undefined, ''];
  }

  function reset(): void {
    close();
    picked = undefined;
  }

  function leave(): void {
    reset();
    field.inputMode = '';
  }

  function open(asked: Promise<readonly TextChoice[]>, box: Corner, rest: Omit<OpenList, 'choices' | 'x' | 'y'>): void {
    reset();
    closeCompletion(view);
    const [mine, place] = [request, placeUnder(box)];
    asked.then((choices) => {
      if (mine !== request) return;
      active = rest.button ? 0 : -1;
      if (choices.length > 0) list = { ...rest, ...place, choices };
      else
        notice =
          answer.diagnostics.length > 0 ? 'Correct the scenario first, or use an example.' : 'Nothing else fits here.';
    }, report);
  }

  function openWord(word: Control): void {
    const label = `Choices for “${wordsOf(word)}”`;
    open(askEditor('choicesAt', text, word.from), boxAt(word.from), { label });
  }

  function toggleList(label: string, button: HTMLElement, choices: () => Promise<readonly TextChoice[]>): void {
    const wasOpen = list?.button === button;
    button.focus();
    if (!wasOpen) open(choices(), button.getBoundingClientRect(), { label, button });
  }

  function choose(choice: TextChoice): void {
    if (list?.button) field.inputMode = 'none';
    reset();
    onput(choice.text);
    flushSync();
    view.dispatch({ selection: { anchor: choice.caret } });
    view.focus();
  }

  /** On a phone, the first tap on a word brings up its list, and the second the keyboard. */
  function pressPointer(event: PointerEvent): void {
    const control = controlUnder(event);
    isOnNumber = control?.kind === 'number' && event.button === 0;
    if (isOnNumber) return grab(control!, event);
    const isTyping = view.hasFocus && field.inputMode === '';
    const opensList = event.pointerType === 'touch' && !list && !isTyping && control !== undefined;
    field.inputMode = opensList ? 'none' : '';
  }

  function pressMouse(event: MouseEvent): void {
    down = { x: event.x, y: event.y };
    // The caret would take the place of the digits that `grab` has selected.
    if (isOnNumber && field.contains(event.target as Node)) event.preventDefault();
  }

  function pressWord(event: MouseEvent): void {
    if (isOnNumber) return;
    const word = controlUnder(event);
    // The selection can’t tell: a click inside one collapses it only after this event.
    const isSelecting = event.detail > 1 || event.shiftKey || Math.hypot(event.x - down.x, event.y - down.y) > 8;
    if (word && !isSelecting) openWord(word);
    else reset();
  }

  function pick(control: Control | undefined): void {
    if (control?.from !== picked?.from) picked = control && editNumber(view, control.from, onstep);
  }

  function pickAtCaret({ key }: KeyboardEvent): void {
    if (key === 'ArrowLeft' || key === 'ArrowRight') pick(numberAt(caretOf(view)));
  }

  /** Selects the digits, so that typing replaces them. */
  function grab(control: Control, { pointerType, pointerId, clientX }: PointerEvent): void {
    field.inputMode = pointerType === 'touch' && control !== number ? 'none' : '';
    // The number's own element is replaced with every step.
    field.setPointerCapture(pointerId);
    dragX = clientX;
    reset();
    pick(control);
    const digits = /^[\d.,]+|\S*/.exec(wordsOf(control))![0];
    view.dispatch({ selection: { anchor: control.from, head: control.from + digits.length } });
    view.focus();
  }

  function drag({ clientX }: PointerEvent): void {
    if (dragX === undefined) return;
    const steps = Math.trunc((clientX - dragX) / stepPx);
    dragX += steps * stepPx;
    if (steps !== 0) step(steps);
  }

  function step(steps: number): void {
    picked?.step(steps).catch(report);
  }

  function pressKey(event: KeyboardEvent): void {
    if (event.isComposing || ['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
    const isPlain = !(event.ctrlKey || event.altKey || event.metaKey || event.shiftKey);
    if (list && isPlain ? handleListKey(event.key, list) : handleFieldKey(event, isPlain)) event.preventDefault();
    else if (!list?.button) reset();
  }

  /** @returns whether the key was used. */
  function handleListKey(key: string, { choices, button }: OpenList): boolean {
    if (key === 'ArrowDown') active = (active + 1) % choices.length;
    else if (key === 'ArrowUp' && active >= 0) active = (active || choices.length) - 1;
    else if (button && (key === 'Home' || key === 'End')) active = key === 'Home' ? 0 : choices.length - 1;
    else if ((key === 'Enter' && active >= 0) || (key === ' ' && button)) choose(choices[active]!);
    else if (key !== 'Escape') return false;
    else if (button) button.focus();
    else close();
    return true;
  }

  /** @returns whether the key was used. */
  function handleFieldKey({ key, altKey }: KeyboardEvent, isPlain: boolean): boolean {
    const [caret, steps] = [caretOf(view), arrowSteps[key]];
    if (steps && altKey && !picked) pick(numberAt(caret));
    if (steps && picked && (isPlain || altKey)) {
      step(steps);
      return true;
    }
    if (caret === undefined || !altKey || key !== 'ArrowDown') return false;
    const word = controlAt(caret);
    if (word) openWord(word);
    else startCompletion(view);
    return true;
  }

  const keepFocus = (event: MouseEvent) => event.preventDefault();
</script>

<div>
  <div class="wrap additions no-print">
    {#each lineKinds as kind (kind)}
      <button
        type="button"
        aria-haspopup="listbox"
        aria-expanded={list?.label === `Add ${kind}`}
        onmousedown={keepFocus}
        onclick={({ currentTarget }) =>
          toggleList(`Add ${kind}`, currentTarget, () => askEditor('additions', text, kind))}
      >
        + {kind}
      </button>
    {/each}
  </div>
  <p class="muted" aria-live="polite">{notice}<span class="unseen">{announced}</span></p>
  <Assumptions
    assumptions={answer.assumptions ?? []}
    isStale={answer.text !== text}
    {onput}
    opened={list?.label}
    onoffer={(label, choice, button) => toggleList(label, button, () => Promise.resolve([choice]))}
  />
  <p id="keys" hidden>
    Alt+Down lists what fits at the caret. On a number, Alt+Up and Alt+Down change it. Tab accepts a completion, and F8
    goes to the next mistake.
  </p>
</div>
{#if list}
  <ChoiceList {list} {active} onchoose={choose} onkeydown={pressKey} onblur={() => list?.button && close()} />
{:else if picked}
  {@const { x, y } = placeUnder(boxAt(picked.from))}
  <div class="row stepper muted no-print" style:--x="{x}px" style:top="{y}px">
    <button type="button" tabindex="-1" aria-label="Decrease" onmousedown={keepFocus} onclick={() => step(-1)}>
      −
    </button>
    <span>drag<span class="keys">, or ↑ ↓</span></span>
    <button type="button" tabindex="-1" aria-label="Increase" onmousedown={keepFocus} onclick={() => step(1)}>+</button>
  </div>
{/if}

<style>
  .additions {
    gap: 6px;
  }
  .additions button {
    height: 40px;
    padding: 0 clamp(8px, 1vw, 12px);
    border: 1px solid var(--line);
    border-radius: 8px;
    font: 15px/1 var(--sans);
  }
  /* The page keeps one line for these buttons, so they must fit it in a wider fallback font too. */
  @media (width < 380px) {
    .additions button {
      padding: 0 5px;
    }
  }
  button:hover,
  [aria-expanded='true'] {
    background: var(--wash);
  }
  .stepper {
    position: absolute;
    z-index: 3;
    left: clamp(0px, var(--x) - 40px, 100% - 170px);
    margin-top: 4px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--panel);
    font-size: 13px;
  }
  .stepper button {
    width: 40px;
    height: 40px;
    color: var(--ink);
    font-size: 19px;
    text-align: center;
    touch-action: manipulation;
  }
  @media (hover: none) {
    .keys {
      display: none;
    }
  }
</style>
