import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { DiffLine } from '../../../core/stage/code/changes.ts';
import type { Knobs } from '../../../core/trace/record.ts';

/** A lesson as its page shows it: text and figures as plain data, generated at build time. */
export interface Story {
  id: string;
  title: string;
  question: string;
  path: string;
  /** One or two sentences for a link preview and for search. */
  description: string;
  beats: Beat[];
  /** The story's run in the sentence language. Absent if the lesson has no text. */
  text?: string | undefined;
  /** The text of the link to its map: `See every freeze`. Absent if it has no map. */
  map?: string;
  /** The winning remedy in each library; the build adds them. */
  snippets?: Snippet[];
  /** Previous versions of its question, oldest first, to which readers may have a stored answer. */
  earlier?: EarlierQuestion[];
  /** The primer that leads to it; the build adds it. */
  primer?: { id: string; title: string } | undefined;
  /** The lesson that follows in the site's order. */
  next: { id: string; question: string };
}

export interface Snippet {
  /** `kazoo`, or a language: `Python`. */
  library: string;
  /** `The fix in kazoo`. */
  title: string;
  /** `kazoo 2.8.0, ZooKeeper 3.8.0`. */
  ranWith: string;
  /** What the library does by itself, and what the lines add. */
  html: string;
  code: string;
}

export interface EarlierQuestion {
  heading: string;
  choices: Pick<Choice, 'id' | 'text'>[];
}

interface Words {
  /** As in a link to it: `two-holders.html#4`. It stays the same when beats are added or removed. */
  number: number;
  /** The numbers of the beats that it has replaced. */
  was?: number[];
  heading: string;
  /** Paragraphs under the heading, as HTML. */
  html: string;
}

export type Beat =
  | StagedBeat
  | (Words &
      (
        | ({ kind: 'new-case' } & NewCase)
        /** The page loads the exercise when it is needed. */
        | { kind: 'fix-it'; exercise: string }
        | { kind: 'end'; figures: { title: string; note: string; figure: Figure }[] }
      ));

export type StagedBeat = Words & {
  script: BeatScript;
  /** What is drawn under the system. */
  show: 'nothing' | 'code' | 'chart' | 'timeline';
  /** The card whose code is spelled out. */
  open?: string | undefined;
  /** HTML that replaces the stage after the last stop. */
  tree?: string | undefined;
  /** What the reader's tries add up to, as HTML. */
  rule?: string | undefined;
} & (
    | { kind: 'watch' | 'your-turn' }
    | { kind: 'ask'; choices: Choice[] }
    | { kind: 'remedies'; remedies: Remedy[]; runs: number; danger: DangerLabel; outcomes?: Outcomes | undefined }
  );

export interface StoryRun {
  variant: string;
  /** Those that differ from the variant's. */
  knobs: Knobs;
}

/** A beat's run, the ways to change it, and what to say about it. `script.ts` explains the settings. */
export interface BeatScript extends StoryRun {
  from?: string | undefined;
  /** Stands in for `from` in a run that lacks its event. */
  fromMs: number;
  until?: string | undefined;
  speed?: number | undefined;
  axisMs?: number | undefined;
  lanes?: string[] | undefined;
  ghost?: string | undefined;
  options: StoryOption[];
  slider?: StorySlider | undefined;
  stops: ScriptStop[];
  replies: TurnReply[];
  /** What “Show me” picks. */
  shown: ReaderPick;
}

/** A press, or a remedy. */
export interface StoryOption extends StoryRun {
  id: string;
  label: string;
  /** Pressing this box has the same effect. */
  box?: string;
  /** The knob that says how long the fault lasts, and the event at which it begins. */
  hold?: { knob: string; from: string };
  /** The label while the fault lasts. */
  release?: string;
}

export interface StorySlider {
  label: string;
  knob: string;
  steps: { value: number; name: string }[];
}

/** What the reader has done in a beat. */
export interface ReaderPick {
  option?: string | undefined;
  /** The slider's. */
  value?: number | undefined;
  heldMs?: number | undefined;
}

export interface ScriptStop {
  at: string;
  /** Limits it to one option. */
  option?: string | undefined;
  /** Boxes, or `code`. */
  look: string[];
  /** With placeholders for numbers from the run. */
  html: string;
}

export interface DangerLabel {
  /** `Ana is frozen for`. */
  label: string;
  /** Whether the values are milliseconds; otherwise they are counts. */
  isTime: boolean;
  /** For a knob that is a choice, the names of its values: the runs are shown in groups. */
  groups?: readonly string[];
}

export interface Choice {
  /** The id under which a reader's answer is stored: see `idOfChoice`. */
  id: string;
  /** As on the button, and as in "You said: …". */
  text: string;
  reply: string;
  right: boolean;
}

/** The same bug in other code, or in a log. */
export interface NewCase {
  caption: string;
  lines: string[];
  /** The lines that give the answer, from 0. They are marked once the reader has found it. */
  marked: number[];
  choices: Choice[];
  /** The reader presses a line, and `choices` has one for each. */
  isByLine: boolean;
}

export interface TurnReply {
  /** An event or a claim of the lesson, `just EVENT` if one step less would not cause it, or `else`. */
  when: string;
  /** The run is a failure, even if it reaches the lesson's goal. */
  isAmiss?: boolean;
  /** Limits it to one option. */
  option?: string | undefined;
  /** With placeholders for numbers from the run. */
  html: string;
}

export type RemediesBeat = Extract<Beat, { kind: 'remedies' }>;

export interface FixDiff {
  /** Also the id of its variant. */
  id: string;
  name: string;
  /** What it changes in the code on the stage. */
  diff: DiffLine[];
}

export interface Remedy extends FixDiff {
  /** The remedy's drawback. */
  cost: string;
  /** Explains its score in the fifty runs, as HTML. */
  why: string;
  wins: boolean;
}

/** A lesson's own names for how a run ends. Each comes before a count: `stuck in 13`. */
export interface Outcomes {
  well: string;
  late: string;
  harm: string;
}
