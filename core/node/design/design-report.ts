import type { Comparison } from '../../analysis/check/comparison.ts';
import type { DesignDiagnostic, DesignJudgement } from '../../authoring/design/design.ts';
import type { DesignLog } from '../../authoring/design/logs-of.ts';
import type {
  DesignCounterexample,
  DesignSearch,
  DesignSearchOptions,
} from '../../authoring/design/search/search-design.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import type { DesignSetup } from '../../machines/program/design-protocol.ts';
import type { ProgramEvent } from '../../machines/program/protocol.ts';
import type { Trace } from '../../trace/record.ts';

/** What commands and fences show of a design. It is plain data, since it comes from another thread. */
export interface DesignReport extends DesignJudgement {
  /** Why it can't be run. The verdict is then `broken`, and everything else is empty. */
  mistake?: DesignDiagnostic;
  /** From `console.log`. */
  logs: DesignLog[];
  /** Absent after a mistake. */
  sequence?: Sequence;
  /** Only for a run on a real ZooKeeper. */
  comparison?: Comparison;
  /** The titles of its cases. Present only if another case was asked for, which is a mistake. */
  knownCases?: string[];
}

export function mistakeReport({ line = 1, message }: { line?: number | undefined; message: string }): DesignReport {
  const verdict = { status: 'broken' as const, says: message, line };
  return {
    mistake: { line, message },
    verdict,
    claims: [],
    findings: [],
    gaps: [],
    warnings: [],
    evidence: [],
    logs: [],
  };
}

export type DesignRequest =
  | { type: 'run'; code: string; caseTitle?: string | undefined }
  | { type: 'search'; options: DesignSearchOptions }
  | { type: 'plan'; code: string }
  /** The turns of a real run are numbered from 0. `earlier` is the previous one of the same process. */
  | { type: 'turn'; number: number; earlier: number | null; setup: DesignSetup; event: ProgramEvent }
  | { type: 'judge'; code: string; trace: Trace };

/** A search so far. */
export interface SearchSlice extends Omit<DesignSearch, 'counterexample'> {
  hasEnded: boolean;
  found?: Omit<DesignCounterexample, 'run'> & { sequence: Sequence };
}
