import type { Heading } from '../../text/names.ts';

/**
 * What a timeline draws of a run: a few kB of plain data, computed once from the trace. One axis of time, one lane for each
 * participant or stored thing, and what connects them. `layout.ts` turns it, an instant and a size into shapes.
 */
export interface Timeline {
  /** Where the time axis begins, in milliseconds from the start of the run; 0 by default. */
  startMs?: number;
  /** When the run began, in milliseconds since 1970; the axis then shows the time of day, in UTC. */
  startedAtMs?: number;
  /** The same for a run without a date or a time zone, since midnight. */
  clockMs?: number;
  /** It has an author's long names, for which the layout makes room. */
  keepsNames?: boolean;
  /** It shows somebody's own processes, so a strip must not leave out a lane without saying so. */
  isRecorded?: boolean;
  /** An author's remarks, in order. They are drawn above the lanes. */
  notes?: { atMs: number; text: string }[];
  endMs: number;
  /** A time from `endMs` up to this one may be asked for, and shows the end. */
  roundedEndMs?: number;
  /** Under a stage, a graph reaches at least this count, so that runs can be compared. */
  scale?: number | undefined;
  lanes: Lane[];
  bands: Band[];
  arrows: Arrow[];
  /** What happened, in order, an entry for each instant: the event list, and what a screen reader reads. */
  told: { atMs: number; text: string; decisive?: boolean }[];
}

/** Each colour has one meaning everywhere, and is never the only cue. `harm` is reserved for harm. */
export type Tone = 'holds' | 'waits' | 'doubtful' | 'calls' | 'done' | 'harm';

export interface Lane extends Heading {
  /** `lock`, `ana`, `report`. */
  id: string;
  /** Tells an extra lane from others of its name: `of Ana`, for a session. */
  qualifier?: string;
  /** They go with its name, if the timeline explains itself and has room: `works 15 s`. */
  settings?: string[];
  /** With more than one, the lane is a stack with a thin row per member. */
  rows: number;
  spans: Span[];
  marks: Mark[];
  /** What the lane counts (its stairs, or else its marks or empty cells): with `refused`, the head says `225 refused`. */
  counts?: string;
  /** Countdowns, such as how much longer ZooKeeper will wait for a heartbeat. */
  wedges: Wedge[];
  /** What the rows of a stack stand for, as a sentence for the legend. */
  rowsAre?: string;
  faults?: LaneFault[];
  /** External events that its spans don't show: `clock jumps`. */
  notes?: { atMs: number; text: string; short?: string; shortest?: string }[];
  /** A count, drawn as stairs; back to 0 where it starts again. */
  stairs: { atMs: number; count: number }[];
  /** What the stairs count, for the legend: `calls in progress`. */
  stairsAre?: string;
  /** Labels the highest of the stairs, which gives them a scale. */
  peak?: { atMs: number; label: string };
  /** One cell per member of a crowd, drawn above the time axis in the order of their answers. */
  cells?: Cells;
  /** The count at which something happens, drawn as a line across the stairs: `opens at 5 failures`. */
  limit?: { count: number; label: string; /** Where the line steps to another count. */ changes?: Lane['stairs'] };
}

/** A fault that hits a lane's participant. Its length is added to its label: `cut off for 20 s`. */
export interface LaneFault {
  fromMs: number;
  toMs: number;
  label: string;
  short?: string;
}

export const emptyLane = { rows: 1, spans: [], marks: [], wedges: [], stairs: [] } satisfies Partial<Lane>;

export interface Cells {
  /** Includes those that never get an answer. */
  count: number;
  /** By the millisecond, a sign for each answer: `+` got something, `-` got nothing. */
  answers: { atMs: number; got: string }[];
}

export interface Span {
  fromMs: number;
  toMs: number;
  /**
   *   bar      believes or works            ground  is stored, or true
   *   thin     waits, or does not know      ghost   is stored, and its owner is gone
   *   hatched  is frozen, or hangs          gap     somebody counts on it, and it is not there
   *   silent   is there, and says nothing   none    nothing to draw, but the lane's head has words for it
   */
  look: 'bar' | 'thin' | 'hatched' | 'ground' | 'ghost' | 'gap' | 'silent' | 'none';
  tone: Tone;
  /** The belief has become false. */
  wrong?: boolean;
  /** The text on it, or else beside it: `Bo’s numbers`. A timeline that explains itself falls back on `says`. */
  label?: string;
  /** A fallback for when the label is too long: `Bo’s`. */
  short?: string;
  /** The last resort, with a name cut short: `…eu-2`. */
  shortest?: string;
  /** Its length is the point, and is added to the label once it is over: `down for 5 s`. */
  isTimed?: boolean;
  /** Follows the label if there is room: `refuses every call`. */
  remark?: string;
  /** For the legend, what it has in common with the spans that look like it: `the lock is held`. */
  means?: string;
  /** The fencing number that goes with it. */
  number?: number;
  /** What the lane's head says meanwhile: `holds the lock`. */
  says: string;
  /** It began before what the timeline shows, or continues after it: that edge is drawn as torn. */
  isTorn?: { from?: boolean; to?: boolean };
  /** In a stack, from 0 at the top. */
  row?: number;
  /** Its height in rows of the stack; 1 by default. */
  rows?: number;
}

export interface Mark {
  atMs: number;
  /**
   * `dot`: an irreversible event. `cross`: died. `stop`: failed or gave up, but is alive. `tick`: one of many calls.
   */
  look: 'dot' | 'cross' | 'stop' | 'tick';
  tone: Tone;
  /** Its label or legend entry, if its look and what its lane counts don't tell: `times out`. */
  says?: string;
  /** For the legend, if marks of one kind have different labels: `a try`. */
  means?: string;
  row?: number;
}

export interface Wedge {
  fromMs: number;
  /** When it runs out, or would have. */
  toMs: number;
  /** The countdown stopped early because a message arrived. */
  stoppedMs?: number;
  label: string;
  /** A fallback for when the label is too long. */
  short?: string;
  /** What happens when it runs out: `session expires`. */
  ending?: string;
}

/** Two lanes disagree, or can’t reach each other, from here to here. */
export interface Band {
  /** With the same lane twice, the band is about that lane alone, and hangs below its bar. */
  between: [string, string];
  fromMs: number;
  toMs: number;
  /** `waits` by default. */
  tone?: Tone;
  /** When it starts to do harm; absent if it never does. */
  harmsFromMs?: number;
  /** Its length is added, `both think they hold it for 9 s`, unless it lasts to the end of a simulated run. */
  label: string;
  /** It may have lasted longer than is drawn. */
  isAtLeast?: boolean;
  /** A fallback for when the label is too long: `two holders`. */
  short?: string;
}

/** A message or a write, from one lane to another. */
export interface Arrow {
  from: string;
  to: string;
  sentMs: number;
  /** Null: it was lost on the way. */
  arrivedMs: number | null;
  refused?: boolean;
  tone: Tone;
  label?: string;
  short?: string;
  /** What arrows of its kind are, which is said once, or in the legend: `writes`. */
  says?: string;
  /** The fencing number that it carries. */
  number?: number;
}
