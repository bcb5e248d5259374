/** Numbers the lines, and shows what the run says about them. CodeEditor.svelte has the styles. */
import { Compartment, countColumn, type EditorState, type Extension, Facet, type Line } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import type { LineMark } from '../../../lessons/kit/exercise/describe.ts';

export interface LineNotes {
  marks: readonly Omit<LineMark, 'part'>[];
  /** Who is at which line, counted from 0. */
  pointers: readonly { letter: string; at: number | null | undefined }[];
  /** For each line, whether the reader has changed it. */
  edited: readonly boolean[];
  /** Counted from 1. */
  currentLine: number | undefined;
  /** A line has only its last note, in the room that is left, so that typing moves no other line. */
  isLive: boolean;
}

const none: LineNotes = { marks: [], pointers: [], edited: [], currentLine: undefined, isLive: false };
const notes = Facet.define<LineNotes, LineNotes>({ combine: ([first = none]) => first });
const shown = new Compartment();

/** A note between two lines. The verdict says the same, so a screen reader gets only the code. */
class GapWidget extends WidgetType {
  readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  override eq({ text }: GapWidget): boolean {
    return text === this.text;
  }

  override toDOM(view: EditorView): HTMLElement {
    const properties = { textContent: this.text, className: 'cm-freeze', ariaHidden: 'true' };
    const element = Object.assign(document.createElement('div'), properties);
    element.addEventListener('animationend', () => view.requestMeasure());
    return element;
  }

  /** A press on it puts the caret in the next line. */
  override ignoreEvent(): boolean {
    return false;
  }
}

export const lineNotes: Extension = [
  shown.of([]),
  EditorView.decorations.compute([notes, 'doc'], gapsOf),
  EditorView.decorations.of(({ state, viewportLineBlocks }) => {
    const starts = new Set(viewportLineBlocks.map(({ from }) => from));
    return Decoration.set([...starts].map((from) => lineLook(state.doc.lineAt(from), state.facet(notes)).range(from)));
  }),
  EditorView.scrollHandler.of((view, { head }) => !view.hasFocus && scrollBox(view, head)),
];

export function showNotes(view: EditorView, value: LineNotes): void {
  view.dispatch({ effects: shown.reconfigure(notes.of(value)) });
}

export function revealLine(view: EditorView, line: number): void {
  const { doc } = view.state;
  view.dispatch({ effects: EditorView.scrollIntoView(doc.line(Math.min(line, doc.lines)).from) });
}

/** While the reader is elsewhere on the page, only the box around the editor may scroll. */
function scrollBox(view: EditorView, offset: number): true {
  const box = view.dom.closest('.code-editor')!.parentElement!;
  const { top, height } = view.lineBlockAt(offset);
  const lineTop = view.documentTop + top - box.getBoundingClientRect().top + box.scrollTop;
  const margin = 48;
  box.scrollTop = Math.min(lineTop - margin, Math.max(box.scrollTop, lineTop + height + margin - box.clientHeight));
  return true;
}

function gapsOf(state: EditorState): DecorationSet {
  const gaps = state
    .facet(notes)
    .marks.filter(({ line, isAbove }) => isAbove && line >= 1 && line <= state.doc.lines)
    .map(({ line, text }) =>
      Decoration.widget({ widget: new GapWidget(text), block: true, side: -1 }).range(state.doc.line(line).from),
    );
  return Decoration.set(gaps, true);
}

/** A note is an attribute that the styles show. With a widget there, Chromium adds a line when the text is typed over. */
function lineLook({ number, text }: Line, { marks, pointers, edited, currentLine, isLive }: LineNotes): Decoration {
  const beside = marks.filter(({ line, isAbove }) => line === number && !isAbove).slice(isLive ? -1 : 0);
  const kind = beside.at(-1)?.kind;
  // The letters would cover the line's number, which the verdict cites for a marked line.
  const here = kind ? [] : pointers.filter(({ at }) => at === number - 1).map(({ letter }) => letter);
  const classes = [kind, edited[number - 1] && 'changed', currentLine === number && 'current'].filter(Boolean);
  return Decoration.line({
    class: classes.map((name) => `cm-${name}`).join(' '),
    attributes: {
      'data-line': String(number),
      style: `--indent: ${countColumn(/^\s*/.exec(text)![0], 2)}`,
      ...(kind && { 'data-note': beside.map((mark) => mark.text).join(' · ') }),
      ...(here.length > 0 && { 'data-here': here.length > 2 ? `×${here.length}` : here.join('') }),
    },
  });
}
