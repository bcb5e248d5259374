/** Offsets in the whole text. */
export interface TextSpan {
  from: number;
  to: number;
}

/** Words that can be pressed. Controls are in the order of the text, and don't overlap. */
export interface Control extends TextSpan {
  kind: 'action' | 'fault' | 'trigger' | 'name' | 'service' | 'setting' | 'claim' | 'number';
}

export interface TextChoice {
  label: string;
  /** A heading. The choices of a group are adjacent. */
  group?: string;
  /** The whole new text. */
  text: string;
  /** An offset in the new text: the end of what changed. */
  caret: number;
}

export type AdditionKind = 'fault' | 'expect' | 'participant' | 'setting';

export interface Completion extends TextChoice {
  /** The start of `label` that is already typed. */
  written: string;
}
