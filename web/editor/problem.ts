/** An error in an editor's text. */
export interface EditorProblem {
  /** Counted from 1. */
  line: number;
  message: string;
  /** The part of the line to underline, counted from 0. By default it is the line without its indentation. */
  columns?: readonly [from: number, to: number] | undefined;
}
