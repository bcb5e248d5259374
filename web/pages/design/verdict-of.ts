import { counted } from '../../../core/text/count.ts';
import { markOf, wordsOf } from '../../../core/text/verdict.ts';
import type { DesignRunner } from './design-runner.svelte.ts';
import type { ReplayReply, WrittenReply } from './replies.ts';

export interface LineNote {
  /** As the editor marks its line. */
  kind: 'error' | 'harm' | 'fault';
  line?: number | undefined;
  message: string;
}

export interface PageVerdict {
  mark: 'holds' | 'harm' | 'waits' | 'idle';
  heading: string;
  hint?: string | undefined;
  notes: LineNote[];
}

type RunnerState = Pick<DesignRunner, 'written' | 'mistake' | 'replay' | 'search' | 'found' | 'isSearching'>;

const replayHints: Record<Exclude<ReplayReply['outcome'], 'breaks'>, string> = {
  survives: 'It survives the last counterexample.',
  inapplicable: 'The last counterexample doesn’t apply to this code.',
  assumedAway: 'Its assumptions now rule out the last counterexample.',
  unclaimed: 'The claim that the last counterexample broke is gone.',
  claimChanged: 'The claim that the last counterexample broke has changed, so check that it still says what you need.',
  unjudged: 'The last counterexample now has no verdict.',
};

export const blankVerdict: PageVerdict = {
  mark: 'idle',
  heading: 'Nothing to run yet.',
  hint: 'Start a participant with at(0, who, async () => { … }), or choose an example from the list.',
  notes: [],
};

/** Green needs a search of this very code. One run, as written or replayed, never earns it. */
export function verdictOf(state: RunnerState): PageVerdict {
  const { written, mistake, replay, search, found } = state;
  if (mistake) return { mark: 'harm', heading: 'It doesn’t run.', notes: [{ ...mistake, kind: 'error' }] };
  if (!written) return { mark: 'idle', heading: 'Running…', notes: [] };
  const verdict = writtenVerdict(written);
  // A search says for itself what it hasn't tested.
  const notes = search || found ? notesOf({ ...written, claims: [], gaps: [] }) : verdict.notes;
  const hint = replay && replay.outcome !== 'breaks' ? replayHints[replay.outcome] : undefined;
  if (state.isSearching) return { mark: 'idle', heading: 'Searching…', hint, notes };
  if (found) {
    const harm: LineNote = { kind: 'harm', line: found.line, message: found.message };
    return { mark: 'harm', heading: brokenHeading(state), hint, notes: [harm, ...notes] };
  }
  if (!search) return verdict.mark === 'holds' ? { ...verdict, mark: 'waits' } : verdict;
  if (search.report?.found) return { ...verdict, hint: 'No search is needed. Fix this first:' };
  if (search.state === 'finished') return { ...quietVerdict(state), hint, notes };
  const wasSimplifying = search.report?.summary.length === 0;
  return {
    mark: 'waits',
    heading: `Stopped after ${counted(search.report?.runs ?? 0, 'runs')}.`,
    hint: wasSimplifying
      ? 'It had found a counterexample, and was still simplifying it. Let it finish to see it.'
      : 'The search didn’t finish, so it has no verdict.',
    notes: search.mistake ? [{ ...search.mistake, kind: 'error' }, ...notes] : notes,
  };
}

function brokenHeading({ replay, search }: RunnerState): string {
  if (search?.report?.found) return replay && replay.outcome !== 'breaks' ? 'It breaks another way.' : 'It breaks.';
  return search?.state === 'finished' && search.options.another ? 'No other counterexample found.' : 'It still breaks.';
}

function quietVerdict({ written, replay, search }: RunnerState): Pick<PageVerdict, 'mark' | 'heading'> {
  const { verdict } = search!.report!;
  if (verdict.status === 'unknown') return { mark: 'waits', heading: 'It isn’t fully tested.' };
  const heading = 'No counterexample found.';
  const { claims } = written!;
  if (markOf(verdict) === '!' || claims.some(({ kind }) => kind === 'bug')) return { mark: 'waits', heading };
  if (replay?.outcome === 'claimChanged') return { mark: 'waits', heading: 'The changed claim holds.' };
  // A design whose bug was a deadlock needs no claim.
  if (replay?.outcome === 'survives') return { mark: 'holds', heading: 'Your fix holds.' };
  return { mark: claims.length > 0 ? 'holds' : 'idle', heading };
}

/** The editor shows the last mark of a line, and the notes begin with the most serious. */
export function marksOf({ notes }: PageVerdict): { kind: LineNote['kind']; line: number; text: string }[] {
  return notes
    .flatMap(({ kind, line, message }) =>
      line ? [{ kind, line, text: kind === 'harm' ? '✗ fails here' : message }] : [],
    )
    .reverse();
}

function notesOf({ claims, findings, gaps, warnings }: WrittenReply): LineNote[] {
  const unexplained = claims.filter(({ line }) => !warnings.some((warning) => warning.line === line));
  const remarks = [
    ...gaps.map(({ line, says, advice }) => ({ line, message: `${says} ${advice}` })),
    ...unexplained.flatMap(({ line, verdict }) => (markOf(verdict) === '!' ? { line, message: wordsOf(verdict) } : [])),
    ...warnings,
  ];
  return [
    ...findings.map((finding): LineNote => ({ ...finding, kind: 'harm' })),
    ...remarks.map((remark): LineNote => ({ ...remark, kind: 'fault' })),
  ];
}

export function writtenVerdict(written: WrittenReply, where = 'as written'): PageVerdict {
  const { verdict, evidence, claims } = written;
  const notes = notesOf(written);
  if (verdict.status === 'broken') return { mark: 'harm', heading: `It fails ${where}.`, notes };
  if (verdict.status === 'unknown') return { mark: 'waits', heading: 'Not tested.', notes };
  if (claims.length === 0)
    return {
      mark: 'idle',
      heading: 'It runs, but claims nothing.',
      hint: 'Say what must stay true: claim.always(text, () => …).',
      notes,
    };
  if (claims.some(({ kind }) => kind === 'bug'))
    return { mark: 'waits', heading: 'It shows the bug, as claimed.', notes };
  return {
    mark: verdict.caveats.length > 0 ? 'waits' : 'holds',
    heading: verdict.caveats.length > 0 ? `It passes ${where}, in part.` : `It passes ${where}.`,
    hint: [
      ...(evidence.length === 1 ? evidence : []),
      '“Break it” tries other timings, lost messages and crashes.',
    ].join(' '),
    notes,
  };
}
