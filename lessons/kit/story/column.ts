/** A lesson that is told as one column of prose and figures, as plain data for its page. */

export interface Column {
  heading: string;
  blocks: ColumnBlock[];
}

export type ColumnBlock =
  /** `leadsTo` marks a closing question. It is the id of the story that answers it. */
  | { is: 'prose' | 'note'; html: string; leadsTo?: string }
  | { is: 'chapter'; id: string; text: string }
  | { is: 'aside'; id: string; text: string; blocks: ColumnBlock[] }
  /** One of the story's `beats`: a figure, a question, an exercise or the ending. */
  | { is: 'beat'; id: string }
  | ({ is: 'incident' } & OpeningIncident)
  | ({ is: 'fifty-runs' } & FiftyRunsChart)
  | { is: 'code'; lines: string[] }
  | { is: 'snippets' };

/** See `incident.ts`. */
export interface OpeningIncident {
  caption: string;
  /** The part of the run that is replayed. */
  fromMs: number;
  toMs: number;
  panels: IncidentPanel[];
}

export interface IncidentPanel {
  kind: 'store' | 'phone' | 'log' | 'graph';
  title: string;
  /** In the order of time. */
  cues: IncidentCue[];
  /** Only a graph has any. */
  curves: IncidentCurve[];
}

/** Something that appears in a panel. */
export interface IncidentCue {
  atMs: number;
  text: string;
  mark?: string;
  detail?: string;
  /** Who has sent this value to a store. */
  writer?: string;
}

export interface IncidentCurve {
  label: string;
  mark: string;
  /** At equal intervals, from the start of the replay to its end. A limit has a single value. */
  values: number[];
  isDuration: boolean;
}

/** See `fifty-runs-chart.ts`. */
export interface FiftyRunsChart {
  caption: string;
  /** A row's parts begin with the worst outcome, and leave out those that no run has. */
  rows: { label: string; parts: { outcome: string; mark: string; count: number }[] }[];
  /** Each knob that differs between the runs, with its range. */
  varied: string[];
  /** What is true of a run without harm. */
  counted: string;
}
