import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { CodeLine, Stage } from '../../../core/frame/stage/stage.ts';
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
  /** The story's run; each `watch` beat plays more of it. */
  figure: Figure;
  beats: Beat[];
  /** By variant, for the beats that show the stage. */
  stages?: Record<string, Stage>;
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
  /** The variant that it asks about or plays, if that isn't the story's run. */
  run?: { variant: string; figure: Figure };
  /** Set if it shows the stage instead of the timeline. */
  cue?: StageCue;
  /** Shown above the timeline. */
  code?: BeatListing[];
  /** The same run on a real ZooKeeper, which the reader can switch the timeline to. */
  recording?: { title: string; figure: Figure };
}

export interface BeatListing {
  /** Whose code it is. */
  name: string;
  lines: CodeLine[];
  /** The line at fault, from 0, once the harm is done. */
  blame?: { line: number; note?: string | undefined };
}

/** The part of a run's stage that a beat shows. Steps are given by their index. */
export interface StageCue {
  /** It plays the steps after this one. */
  from: number;
  /** The first step of a replay: the fault that leads to the beat's steps, or else the first of them. */
  replayFrom: number;
  /** It rests here, and the reader can't step further. */
  step: number;
  /** The card whose code is spelled out. */
  open?: string;
  /** The statechart is left out until the reader asks for it. */
  foldsChart?: boolean;
}

export type Beat = Words &
  /** The reply to the reader's answer comes with the first beat that plays as far as `answeredMs`, else with the last that plays. */
  (
    | { kind: 'ask'; restsMs: number; axisMs?: number; choices: Choice[]; answeredMs?: number; box?: string[] }
    /**
     * The figure plays to `restsMs`, then the text appears. `axisMs` ends the axis early, to zoom in on the start.
     * `tree` is HTML that replaces the figure once the text appears.
     */
    | { kind: 'watch'; restsMs: number; axisMs?: number; tree?: string }
    /** With `fixes`, the reader attacks the one they choose. */
    | { kind: 'your-turn'; turn: ReaderTurn; axisMs?: number; fixes?: FixDiff[] }
    | ({ kind: 'new-case' } & NewCase)
    /** The page loads the exercise when it is needed. */
    | { kind: 'fix-it'; exercise: string }
    | {
        kind: 'remedies';
        remedies: Remedy[];
        runs: number;
        danger: DangerLabel;
        canBeLate: boolean;
        outcomes?: Outcomes;
      }
    | { kind: 'compare'; figures: { title: string; note: string; figure: Figure }[] }
    /** Without figures of its own, it shows the story's run. */
    | { kind: 'end'; figures: { title: string; note: string; figure: Figure }[] }
  );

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

/** What the reader can do to the run. Knobs set outside an offer apply from the start. */
export interface ReaderTurn extends Turned {
  offers: Offer[];
  stepped?: SteppedKnob;
  /** The replies to a try; the first that fits is shown. See `replyToTry`, which the worker calls. */
  answers: TurnReply[];
  /** What each try leaves a dot for. `quantity` is a placeholder without its braces. */
  plot?: { label: string; quantity: string };
  /** What the tries add up to, as HTML. The first that fits the variant is shown. */
  rules: { variant?: string; html: string }[];
}

/** Knobs that differ from the story's run, and handles for dragging them. */
export interface Turned {
  knobs: Knobs;
  grips: KnobGrip[];
}

/** Offered when the reader presses a participant in the figure: `Kill Ana`. */
export interface Offer extends Turned {
  lane: string;
  words: string;
  arrow?: OfferArrow;
}

/** The message that an offer is about: the `nth` arrow that leaves a lane, from 1. */
export interface OfferArrow {
  from: string;
  nth: number;
}

/** A handle that sets a time knob by dragging along the axis. */
export interface KnobGrip {
  lane: string;
  knob: string;
  /** The knob's label: `Ana is frozen for`. */
  label: string;
  /** The instant that its time counts from, or the knob that sets that instant; 0 for an absolute moment of the run. */
  after: number | string;
  minMs: number;
  maxMs: number;
  stepMs: number;
}

/** A knob with a few fixed values, shown as a slider under the text. */
export interface SteppedKnob {
  /** The knob's label: `Calls a second`. */
  label: string;
  knob: string;
  unit: string;
  /** Its values are named choices, not amounts. */
  isChoice: boolean;
  steps: { value: number; name: string }[];
}

export interface TurnReply {
  /** An event or a claim of the lesson, `just EVENT` if one step less would not cause it, or `else`. */
  when: string;
  /** The run is a failure, even if it reaches the lesson's goal. */
  isAmiss?: true;
  /** Limits it to one fix. */
  variant?: string;
  /** Alternatively, the knobs that an offer sets: this answers a reader who took the offer. */
  knobs?: Knobs;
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

/** Whether this reply is for what the reader is asked to find: an offer, or the smallest value that causes an event. */
export function isWanted({ when }: TurnReply): boolean {
  return when.startsWith('just ');
}

/** @returns the reply to what the reader is asked to find in this variant, if anything. */
export function wantedIn(answers: readonly TurnReply[], variant: string): TurnReply | undefined {
  return answers.find((answer) => isWanted(answer) && (answer.variant ?? variant) === variant);
}

/** A lesson's own names for how a run ends. `late` also follows a count: `13 stuck`. */
export interface Outcomes {
  well: string;
  late: string;
  harm: string;
}
