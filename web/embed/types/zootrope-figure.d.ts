/** The attributes of `<zootrope-figure>`. See docs/embed/element.md. */
export interface ZootropeFigureAttributes {
  /** Absent when the element's content describes a run in sentences. */
  lesson?: string;
  variant?: string;
  view?: 'timeline' | 'stage' | 'messages' | 'statechart' | 'ending';
  /** Whose statechart to show: `ana`, `session` or `ana/session`. */
  machine?: string;
  /** A number for a lesson, or an id for a primer. */
  beat?: string | number;
  at?: string;
  seed?: string | number;
  knobs?: string;
  do?: string;
  href?: string;
  /** Shown under the figure. */
  caption?: string;
  /** Replaces the lesson's text above the figure at its first stop. */
  words?: string;
  /** Renames participants: `ana=scheduler-a, bo=scheduler-b`. */
  names?: string;
}

/** Where a figure has stopped. */
export interface ZootropeRest {
  atMs: number;
  text: string;
  /** Absent for an event that isn't a beat of the story. */
  beat?: number;
  /** The other beats that open here: removed ones, and those that only the lesson's page shows. */
  was?: number[];
}

declare global {
  interface HTMLElementTagNameMap {
    'zootrope-figure': HTMLElement;
  }
  interface GlobalEventHandlersEventMap {
    'zootrope-rest': CustomEvent<ZootropeRest>;
  }
}
