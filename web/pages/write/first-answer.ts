import { companyOf, runKindOf, type RunKind, type StageOf } from '../../../core/language/build/participants.ts';
import { runScript, type TextRun } from '../../../core/language/run.ts';
import { readPlain } from '../../../core/language/parse/parse-text.ts';
import { settle } from '../../../core/language/build/validate.ts';
import { findMappedFault } from '../../../core/language/parse/faults.ts';
import { verdictOf } from '../../../core/language/judge/verdict.ts';
import type { TextAnswer } from './answer.ts';

const stages: Readonly<Record<RunKind, () => Promise<StageOf>>> = {
  services: async () => (await import('../../../core/language/build/services.ts')).serviceStage,
  leases: async () => (await import('../../../core/language/build/leases.ts')).leaseStage,
  errands: async () => (await import('../../../core/language/build/step-lists.ts')).errandStage,
  locks: async () => (await import('../../../core/language/build/locks.ts')).lockStage,
  elections: async () => (await import('../../../core/language/build/elections.ts')).electionStage,
  registries: async () => (await import('../../../core/language/build/registries.ts')).registryStage,
  payments: async () => (await import('../../../core/language/build/payments.ts')).paymentStage,
  calls: async () => (await import('../../../core/language/build/calls.ts')).callStage,
};

/**
 * The answer to a text without mistakes, as most links have. It needs the machines of one kind of run and no corrections, which is half of
 * what the rest of the page needs.
 *
 * @returns undefined for any other text.
 */
export async function firstAnswer(text: string): Promise<TextAnswer | undefined> {
  const script = readPlain(text);
  const company = script && companyOf(script);
  if (!company?.parts.length) return undefined;
  const { setup, diagnostics } = settle(script!, await stages[runKindOf(company)]());
  return setup && diagnostics.length === 0 ? answerOf(text, runScript(script!, setup)) : undefined;
}

/** What the page shows of a run. */
export function answerOf(text: string, played: TextRun): TextAnswer {
  const { figure, judged = [], script } = played;
  const verdict = verdictOf(played);
  const mapLink = findMappedFault(script.faults)?.labels.link;
  return {
    text,
    diagnostics: [],
    judged: judged.map(({ line, holds, says }) => ({ line, holds, says })),
    vain: [],
    ...(script.title !== undefined && { title: script.title }),
    ...(figure && { figure }),
    ...(verdict && { verdict }),
    ...(mapLink !== undefined && { mapLink }),
  };
}
