/**
 * A state diagram without a run. Our machines and users' go through the same steps, and differ only in their labels:
 *
 *   machine ─▶ Diagram ─▶ PlacedDiagram ─▶ shapes
 *                 └─────▶ Mermaid
 */
import type { AnyStateNode } from 'xstate';
import type { Tone } from '../timeline/timeline.ts';
import type { Box } from '../shapes/shape.ts';
import type { Point } from '../shapes/canvas.ts';

export interface DiagramState {
  /** Generated, so that any name is safe. */
  id: string;
  /** `start` is the dot before an initial state, and `any` the source of its parent's transitions to its own children. */
  kind: AnyStateNode['type'] | 'start' | 'any';
  name: string;
  /** Dotted, as in a trace. Only the diagram of a whole machine has it. */
  path?: string;
  /** What the state means. A user's machine doesn't say. */
  tone?: Tone | undefined;
  /** Something has failed or been lost. */
  isFailure?: boolean | undefined;
  /** What holds or happens in it. */
  details: string[];
  /** Lines of code beneath the details, such as `permits = 3`. They are never wrapped. */
  code?: string[] | undefined;
  children: DiagramState[];
}

/** All transitions from one state to another. */
export interface DiagramArrow {
  from: string;
  to: string;
  /** A few words in bold above the labels. It is never wrapped. */
  heading?: string | undefined;
  labels: string[];
  code?: string[] | undefined;
}

export interface Diagram {
  /** Its name is the title. */
  root: DiagramState;
  /** The id of the innermost initial state, in the first region if there are several. */
  initial: string;
  arrows: DiagramArrow[];
  /** Its labels are English, not names from the source. */
  isProse?: boolean;
  /** Names what is left out. */
  note?: string | undefined;
}

export interface PlacedDiagram {
  diagram: Diagram;
  layout: DiagramLayout;
  /** The wrapped details of each state, by id, and the wrapped labels of each arrow, by `arrowKey`. */
  texts: Record<string, string[]>;
}

export interface DiagramLayout {
  /** By id. */
  states: Record<string, Box>;
  /** By `arrowKey`. */
  arrows: Record<string, ArrowRoute>;
}

export interface ArrowRoute {
  points: Point[];
  label: Box;
  /** How a label beside the line is aligned. Without it, the label interrupts the line. */
  align?: 'start' | 'middle' | 'end';
}

export function statesIn(state: DiagramState): DiagramState[] {
  return [state, ...state.children.flatMap(statesIn)];
}

/** A state of a flat diagram. Its arrows name it by `path`. */
export interface FlatState extends Pick<DiagramState, 'name' | 'tone' | 'isFailure' | 'details' | 'code'> {
  path: string;
  isFinal: boolean;
}

/**
 * @param initial the path of the state that gets the start dot. The part of a machine that a run uses may lack it.
 * @returns a diagram in English, without nested states. A state's id is `s` and its place, from 1.
 */
export function flatDiagram(
  title: string,
  states: readonly FlatState[],
  arrows: readonly DiagramArrow[],
  initial: string,
): Diagram {
  const ids = new Map(states.map(({ path }, at) => [path, `s${at + 1}`]));
  const children = states.map(({ path, isFinal, ...text }): DiagramState => {
    return { ...text, id: ids.get(path)!, kind: isFinal ? 'final' : 'atomic', children: [] };
  });
  const between = arrows.map((arrow) => ({ ...arrow, from: ids.get(arrow.from)!, to: ids.get(arrow.to)! }));
  const root: DiagramState = { id: 's0', kind: 'compound', name: title, details: [], children };
  const first = ids.get(initial);
  if (first === undefined) return { root, initial: 's1', arrows: between, isProse: true };
  children.unshift({ id: 's0start', kind: 'start', name: 'the start', details: [], children: [] });
  return { root, initial: first, arrows: [{ from: 's0start', to: first, labels: [] }, ...between], isProse: true };
}

/** @returns a sentence for each state that has details, and for each arrow. It is the diagram for a screen reader. */
export function describeDiagram({ root, arrows }: Diagram): string[] {
  const states = statesIn(root);
  const names = new Map(states.map(({ id, name }) => [id, name]));
  const sentence = (subject: string, parts: readonly string[]): string =>
    `${subject}${parts.length > 0 ? ': ' : ''}${parts.map((part) => part.replace(/\.$/, '')).join('; ')}.`;
  return [
    ...states.flatMap(({ name, details, code = [] }) =>
      details.length > 0 ? sentence(name, [...details, ...code]) : [],
    ),
    ...arrows.map(({ from, to, heading, labels, code = [] }) =>
      sentence(`From ${names.get(from)} to ${names.get(to)}`, [heading ?? [], labels, code].flat()),
    ),
  ];
}
