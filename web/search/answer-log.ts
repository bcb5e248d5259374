import { diagnoseLogs } from '../../core/incidents/client-log/diagnose.ts';
import { type ErrorQuotes, quoteUnknownErrors, whyNoDiagnosis } from '../../core/incidents/client-log/summary.ts';
import { matchLessons } from '../../lessons/extras/match-lessons.ts';
import type { SearchEntry } from '../build/search-entry.ts';
import { isPastedLog } from './query-kind.ts';

export interface LogAnswer {
  /** The diagnosis, or why there is none. Absent if the text may be a question and not a log. */
  says: string | undefined;
  isDiagnosis: boolean;
  errors: ErrorQuotes | undefined;
  lessons: SearchEntry[];
}

/** Answers pasted lines as `zootrope open` and the incident page answer a file. */
export function answerLog(text: string, entries: readonly SearchEntry[]): LogAnswer {
  const logs = diagnoseLogs([{ name: 'client', file: 'your log', lines: () => text.split(/\r\n?|\n/) }]);
  const diagnosis = logs[0]?.judgement?.text;
  const lessons = entries.filter(({ kind }) => kind === 'lesson');
  return {
    says: diagnosis ?? (isPastedLog(text) ? `${whyNoDiagnosis(logs)}.` : undefined),
    isDiagnosis: diagnosis !== undefined,
    errors: isPastedLog(text) ? quoteUnknownErrors(logs) : undefined,
    lessons: matchLessons(logs.map(({ excerpt }) => excerpt).join('\n'), lessons),
  };
}
