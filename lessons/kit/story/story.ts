import type { MachineMove } from '../../../core/pictures/stage/stage.ts';
import type { DiffLine, ListedLine } from '../../../core/pictures/stage/read/code/changes.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import type { BeatIds } from './beat-ids.ts';
import type { Column } from './column.ts';

/** A lesson as its page shows it: text and figures as plain data, generated at build time. */
export interface Story<AnyBeat = Beat> {
  id: string;
  title: string;
  question: string;
  path: string;
  /** One or two sentences for a link preview and for search. */
  description: string;
  beats: AnyBeat[];
  /** The prose around the beats, and their order on the page. */
  column: Column;
  /** The story's run in the sentence language. Absent if the lesson has no text. */
  text?: string | undefined;
  /** The text of the link to its map: `See every freeze`. Absent if it has no map. */
  map?: string;
  /** The winning remedy in each library; the build adds them. */
  snippets?: Snippet[];
  /** Previous versions of its question, oldest first, to which readers may have a stored answer. */
  earlier?: EarlierQuestion[];
  /** The beats whose replacements play other runs, for the stored links to tries in them. */
  earlierTries?: EarlierTries[];
  /** The name of the lesson's drawing, whose painter its page loads; the build adds it. */
  drawing?: string | undefined;
  /** The build adds them. */
  moves?: StoryMoves;
  /** The primer that leads to it; the build adds it. */
  primer?: { id: string; title: string } | undefined;
  /** The title of every story by its id, since a course may lead on to any; the build adds them. */
  titles?: Record<string, string>;
  /** What follows on the site's path: a lesson, or the chapter's rules. */
  next: { id: string; title: string; question: string };
}

/** By machine: its moves in all of a story's runs, which give its chart one layout. */
export type StoryMoves = Record<string, MachineMove[]>;

export interface Snippet {
  /** `kazoo`, or a language: `Python`. */
  library: string;
  /** `The fix in kazoo`. */
  title: string;
  /** `kazoo 2.8.0, ZooKeeper 3.8.0`. Empty for code that wasn't tested with a library. */
  ranWith: string;
  /** What the library does by itself, and what the lines add. */
  html: string;
  code: string;
}

export interface EarlierQuestion {
  /** Of the beat that asked it. */
  id: string;
  heading: string;
  choices: Pick<Choice, 'id' | 'text'>[];
}

/** The runs that a reader could try in a beat that has been replaced. */
export interface EarlierTries extends BeatIds {
  script: BeatScript;
  /** In an ending: the variant that played beside the script's. */
  beside?: string | undefined;
}

interface Words extends BeatIds {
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
        | ({ kind: 'end' } & Ending)
      ));

interface Ending {
  /** The broken run, then the fixed one. A primer has none. */
  runs: EndRun[];
  /** What a primer shows instead. */
  plays?: EndPlay[];
}

/** A primer's figure, at the instant when “Show me” has met some of its goals. */
export interface EndPlay extends Pick<EndRun, 'title' | 'note'> {
  beat: string;
  /** How many goals that is. */
  met: number;
  mark: 'harm' | 'holds';
}

export interface EndRun {
  title: string;
  /** How it ends, as HTML. */
  note: string;
  /** The programs that differ from those of the first run, with a few lines around each change. */
  changes: { name: string; lines: ListedLine[] }[];
  /** It plays with an empty pick. */
  script: BeatScript;
}

export type StagedBeat = Words & {
  script: BeatScript;
  /** What the figure has besides its picture, before the reader opens anything. */
  panels: ('timeline' | 'code' | 'machine')[];
  /** The card whose code is spelled out. */
  open?: string | undefined;
  /** HTML that replaces the stage after the last stop. */
  tree?: string | undefined;
} & ({ kind: 'watch' | 'your-turn' } | { kind: 'ask'; choices: Choice[] } | { kind: 'remedies'; remedies: Remedy[] });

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
  rest?: string[] | undefined;
  wait?: string | undefined;
  speed?: number | undefined;
  axisMs?: number | undefined;
  scale?: number | undefined;
  lanes?: string[] | undefined;
  ghost?: string | undefined;
  options: StoryOption[];
  values?: ScriptValues | undefined;
  fault?: ScriptFault | undefined;
  /** `undo` is its label while the fault lasts, if the reader can end it. */
  switch?: { box: string; label: string; undo: string | undefined } | undefined;
  drag?: ScriptDrag | undefined;
  plot?: ScriptPlot | undefined;
  carry?: ScriptCarry | undefined;
  stops: ScriptStop[];
  captions: ScriptCaption[];
  goals: ScriptGoal[];
  replies: TurnReply[];
  /** The run that stands for the beat, which its own words quote. */
  shown: ReaderPick;
}

/** A press, or a remedy. */
export interface StoryOption extends StoryRun {
  id: string;
  label: string;
  /** The box that a press acts on. A remedy has none. */
  box?: string;
  /** What a remedy does, as HTML. */
  about?: string;
}

export interface ScriptValues {
  label: string;
  knob: string;
  steps: { value: number; name: string }[];
}

export interface FaultTiming {
  fromMs: number;
  forMs: number;
}

export interface ScriptFault {
  id: string;
  /** Its row on the timeline: `Ana is frozen`. */
  label: string;
  /** As authored. */
  timing: FaultTiming;
}

export interface ScriptDrag {
  target: 'length' | 'start' | 'knob';
  knob?: string;
  /** The knob is a time of the run, so its handle stands on the time axis. */
  isMoment?: boolean;
  /** The box on the stage that can be dragged as well. */
  box?: string | undefined;
  label: string;
  unit: string;
  min: number;
  max: number;
  step: number;
}

export interface ScriptPlot {
  label: string;
  /** What stands between a placeholder's braces. */
  number: string;
}

/** The earlier figure from which a figure takes the reader's fault, or their value of a knob. */
export interface ScriptCarry {
  id: string;
  /** Absent if the fault is carried. */
  knob?: { id: string; label: string; unit: string } | undefined;
}

/** What the reader has done in a beat. */
export interface ReaderPick {
  option?: string | undefined;
  /** Of the knob that they choose or drag. */
  value?: number | undefined;
  timing?: FaultTiming | undefined;
}

interface RunWords {
  /** Limits it to runs that meet a condition. */
  when?: string | undefined;
  /** Limits it to one option. */
  option?: string | undefined;
  /** With placeholders for numbers from the run. */
  html: string;
}

export interface ScriptStop extends RunWords {
  at: string;
  /** Boxes, or `code`. */
  look: string[];
  /** It appears when the previous stop is left, and not at its own moment. */
  isAhead: boolean;
}

/** From a moment until the first of some others, if any, or whenever a machine is in a state. */
export type CaptionLifetime = { from: string; to: string[] } | { actor: string; state: string };

export interface ScriptCaption extends RunWords {
  lifetime: CaptionLifetime;
  box: string;
  mark: string;
}

export interface ScriptGoal {
  when: string;
  html: string;
  /** The handle need only pass such a run, and not stop there. */
  isMetInPassing?: boolean;
  /** What “Show me” does. The goal needs this many different tries. */
  moves: ReaderPick[];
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
  /** What happens between the lines, shown once it is answered. `after` counts lines from 0. */
  notes: { after: number; text: string; tally?: { groups: number; each: number; limit: number } }[];
  /** Who plays each of the story's parts here: `Ana is`, `the paused pod`. */
  roles: { part: string; player: string }[];
  /** The corrected code, and a sentence about it. A log has none. */
  fix?: { lines: string[]; text: string };
}

export interface TurnReply {
  /** An event or a claim of the lesson, `just EVENT` if one step less would not cause it, or `else`. */
  when: string;
  /** The run is a failure, even if it reaches the lesson's goal. */
  isAmiss?: boolean;
  /** A few words to remember the try by. */
  result?: string | undefined;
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
  /** The remedy's drawback, if its beat tells it. */
  cost?: string;
  wins: boolean;
}

/** A lesson's own names for how a run ends. Each comes before a count: `stuck in 13`. */
export interface Outcomes {
  well: string;
  late: string;
  harm: string;
}
