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

/** The verdict says the same, so a screen reader gets only the code. */
class NoteWidget extends WidgetType {
  readonly text: string;
  readonly className: string;

  constructor(text: string, className: string) {
    super();
    this.text = text;
    this.className = className;
  }

  override eq({ text, className }: NoteWidget): boolean {
    return text === this.text && className === this.className;
  }

  override toDOM(view: EditorView): HTMLElement {
    const { text: textContent, className } = this;
    const element = Object.assign(document.createElement('span'), { textContent, className, ariaHidden: 'true' });
    element.addEventListener('animationend', () => view.requestMeasure());
    return element;
  }

  /** A press on a note puts the caret in its line. */
  override ignoreEvent(): boolean {
    return false;
  }
}

export const lineNotes: Extension = [
  shown.of([]),
  EditorView.decorations.compute([notes, 'doc'], widgetsOf),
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

function widgetsOf(state: EditorState): DecorationSet {
  const { marks, isLive } = state.facet(notes);
  const widgets = marks.flatMap(({ line, kind, text, isAbove }, at) => {
    const isCovered = isLive && marks.findLastIndex((other) => other.line === line) !== at;
    if (line < 1 || line > state.doc.lines || isCovered) return [];
    const { from, to } = state.doc.line(line);
    if (isAbove)
      return Decoration.widget({ widget: new NoteWidget(text, 'cm-freeze'), block: true, side: -1 }).range(from);
    const widget = new NoteWidget(text, `${isLive ? 'cm-aside' : 'cm-pill'} cm-${kind}`);
    return Decoration.widget({ widget, side: 1 }).range(to);
  });
  return Decoration.set(widgets, true);
}

function lineLook({ number, text }: Line, { marks, pointers, edited, currentLine }: LineNotes): Decoration {
  const kind = marks.findLast(({ line, isAbove }) => line === number && !isAbove)?.kind;
  // The letters would cover the line's number, which the verdict cites for a marked line.
  const here = kind ? [] : pointers.filter(({ at }) => at === number - 1).map(({ letter }) => letter);
  const classes = [kind, edited[number - 1] && 'changed', currentLine === number && 'current'].filter(Boolean);
  return Decoration.line({
    class: classes.map((name) => `cm-${name}`).join(' '),
    attributes: {
      'data-line': String(number),
      style: `--indent: ${countColumn(/^\s*/.exec(text)![0], 2)}`,
      ...(here.length > 0 && { 'data-here': here.length > 2 ? `×${here.length}` : here.join('') }),
    },
  });
}
