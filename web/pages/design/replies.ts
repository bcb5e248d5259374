/** What the worker sends to the page. Traces stay behind: they are large, and the page needs only their diagrams. */
import { codeEffects } from '../../../core/design/code-effects.ts';
import type { Design, DesignDiagnostic, DesignRun } from '../../../core/design/design.ts';
import { designSequence } from '../../../core/design/diagram/design-sequence.ts';
import type { DesignCounterexample, DesignSearch } from '../../../core/design/search/search-design.ts';
import { excerptAtRow } from '../../../core/frame/sequence/excerpt.ts';
import type { Sequence } from '../../../core/frame/sequence/sequence.ts';

export interface DesignJob {
  is: 'draw' | 'search';
  code: string;
}

export type DesignReply = { is: 'started' } | MistakeReply | WrittenReply | SearchReply;

export interface MistakeReply {
  is: 'mistake';
  message: string;
  line?: number | undefined;
}

interface DrawnRuns {
  sequence: Sequence;
  logs: DesignDiagnostic[];
}

export interface WrittenReply extends DrawnRuns, Pick<Design, 'findings' | 'warnings'> {
  is: 'written';
  claims: DesignRun['plan']['claims'];
}

export interface SearchReply extends Pick<DesignSearch, 'runs' | 'part' | 'summary'> {
  is: 'search';
  found?: DrawnRuns & Pick<DesignCounterexample, 'heading' | 'message' | 'line' | 'lines'>;
}

export function writtenReply({ cases, findings, warnings }: Design): WrittenReply {
  return {
    is: 'written',
    sequence: excerptAtRow(designSequence(cases.map(({ asWritten }) => asWritten))),
    logs: cases.flatMap(({ asWritten, title }) => logsOf(asWritten, title)),
    claims: cases.flatMap(({ plan }) => plan.claims),
    findings,
    warnings,
  };
}

export function searchReply({ runs, part, summary, counterexample }: DesignSearch): SearchReply {
  const progress: SearchReply = { is: 'search', runs, part, summary };
  if (!counterexample) return progress;
  const { run, heading, message, line, lines } = counterexample;
  return {
    ...progress,
    found: { sequence: excerptAtRow(designSequence([run], heading)), logs: logsOf(run), heading, message, line, lines },
  };
}

function logsOf({ records, plan }: DesignRun, title?: string): DesignDiagnostic[] {
  return records.flatMap((record) => {
    const name = plan.columns.find(({ id }) => record.actor === `${id}/code`)?.name;
    return codeEffects(record)
      .filter((effect) => effect.type === 'logged')
      .map(({ line, text }) => ({ line, message: [title, name, text].filter(Boolean).join(': ') }));
  });
}
