import { counted } from '../../../core/text/count.ts';
import type { DesignRunner } from './design-runner.svelte.ts';
import type { WrittenReply } from './replies.ts';

export interface LineNote {
  /** As the editor marks its line. */
  kind: 'error' | 'harm' | 'fault';
  line?: number | undefined;
  message: string;
}

export interface PageVerdict {
  mark: 'holds' | 'harm' | 'waits' | 'idle';
  heading: string;
  hint?: string;
  notes: LineNote[];
}

type RunnerState = Pick<DesignRunner, 'written' | 'mistake' | 'search'>;

export function verdictOf({ written, mistake, search }: RunnerState): PageVerdict {
  if (mistake) return { mark: 'harm', heading: 'It doesn’t run.', notes: [{ ...mistake, kind: 'error' }] };
  if (!written) return { mark: 'idle', heading: 'Running…', notes: [] };
  const verdict = writtenVerdict(written);
  if (!search) return verdict;
  const { notes } = verdict;
  const { found, runs = 0 } = search.report ?? {};
  if (search.state === 'running') return { mark: 'idle', heading: 'Searching…', notes };
  if (found?.lines.length === 0) return { ...verdict, hint: 'No search is needed. Fix this first:' };
  if (found)
    return {
      mark: 'harm',
      heading: 'It breaks.',
      notes: [{ kind: 'harm', line: found.line, message: found.message }, ...notes],
    };
  if (search.state === 'finished')
    return { mark: 'idle', heading: `No ${search.options.another ? 'other ' : ''}counterexample found.`, notes };
  const wasSimplifying = search.report?.summary.length === 0;
  return {
    mark: 'waits',
    heading: `Stopped after ${counted(runs, 'runs')}.`,
    hint: wasSimplifying
      ? 'It had found a counterexample, and was still simplifying it. Let it finish to see it.'
      : 'The search didn’t finish, so it has no verdict.',
    notes: search.mistake ? [{ ...search.mistake, kind: 'error' }, ...notes] : notes,
  };
}

/** The editor shows the last mark of a line, and the notes begin with the most serious. */
export function marksOf({ notes }: PageVerdict): { kind: LineNote['kind']; line: number; text: string }[] {
  return notes
    .flatMap(({ kind, line, message }) =>
      line ? [{ kind, line, text: kind === 'harm' ? '✗ fails here' : message }] : [],
    )
    .reverse();
}

export function writtenVerdict({ findings, warnings, claims }: WrittenReply, where = 'as written'): PageVerdict {
  const notes = [
    ...findings.map((finding): LineNote => ({ ...finding, kind: finding.kind === 'untested' ? 'fault' : 'harm' })),
    ...warnings.map((warning): LineNote => ({ ...warning, kind: 'fault' })),
  ];
  if (findings.some(({ kind }) => kind !== 'untested')) return { mark: 'harm', heading: `It fails ${where}.`, notes };
  if (findings.length > 0) return { mark: 'waits', heading: 'Not tested.', notes };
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
    mark: 'holds',
    heading: `It passes ${where}.`,
    hint: '“Break it” tries other timings, lost messages and crashes.',
    notes,
  };
}
