import type { Theme } from '../../pictures/shapes/colours.ts';
import { type RunViewName, runViews } from '../../pictures/views/view.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { UsageError } from '../../text/usage-error.ts';

export interface ViewRequest {
  /** `timeline`, `stage`, `messages` or `statechart`. Defaults to the timeline, or with `machine` to the statechart. */
  view?: string | undefined;
  /** A participant, a machine's id, or both: `ana`, `session`, `ana/session`. */
  machine?: string | undefined;
  /** A time such as `12s`, or the number of a beat of the lesson's story. */
  at?: string | undefined;
  theme?: Theme | undefined;
  /** For a file: the drawing that fits a phone. */
  narrow?: boolean | undefined;
  /** For Mermaid: every state and transition, however wide the diagram gets. */
  'full-size'?: boolean | undefined;
}

/** @throws {UsageError} */
export function readView({ machine, view }: ViewRequest, usual = 'timeline'): RunViewName {
  view ??= machine === undefined ? usual : 'statechart';
  const name = runViews.find((known) => known === view);
  if (view === 'ending') throw new UsageError('the view "ending" needs a lesson, such as two-holders');
  if (!name)
    throw new UsageError(
      `there is no view "${view}"; ${suggestOrList(view, [...runViews, 'ending'], 'the views are')}`,
    );
  if (machine !== undefined && name !== 'statechart')
    throw new UsageError(`a machine can be chosen only for the view "statechart", not for "${name}"`);
  return name;
}

/** @returns the machine of a request without a run. @throws {UsageError} */
export function machineAlone({ machine, at }: ViewRequest): string {
  if (machine === undefined) throw new UsageError('name a run, or a machine such as "session"');
  if (at !== undefined) throw new UsageError('--at does not apply to a machine without a run');
  return machine;
}

export function unknownMachine(id: string, known: readonly string[]): UsageError {
  return new UsageError(`there is no machine "${id}"; ${suggestOrList(id, known.toSorted(), 'the machines are:')}`);
}
