/** The pipeline of index.ts without suggest/ and the judgements, and with only the machines that one text needs: about half the code. */
import { checkScript } from './build/check-script.ts';
import { findInAny, isOverload, participantsOf, runKindOf, type RunKind } from './build/participants.ts';
import type { SetupBuilder } from './build/setup.ts';
import { parseText } from './parse/parse-text.ts';
import { runUnjudged, type UnjudgedRun } from './unjudged-run.ts';

const loadBuilder: Readonly<Record<RunKind, () => Promise<SetupBuilder>>> = {
  services: async () => (await import('./build/services.ts')).serviceSetup,
  locks: async () => (await import('./build/locks.ts')).lockSetup,
  semaphores: async () => (await import('./build/semaphores.ts')).semaphoreSetup,
  elections: async () => (await import('./build/elections.ts')).electionSetup,
  registries: async () => (await import('./build/registries.ts')).registrySetup,
  payments: async () => (await import('./build/payments.ts')).paymentSetup,
  calls: async () => (await import('./build/calls.ts')).callSetup,
  overload: async () => (await import('./build/overload.ts')).overloadSetup,
  'gated-calls': async () => (await import('./build/gated-calls.ts')).gatedCallSetup,
};

/** @returns the run of a valid text, ready for `judgeRun`, and undefined for one with diagnostics. */
export async function runLazily(text: string): Promise<UnjudgedRun | undefined> {
  const { script, diagnostics: parseErrors } = parseText(text);
  const participants = participantsOf(script);
  if (parseErrors.length > 0 || participants.clients.length === 0) return undefined;
  const [build, calls, overload, triggers] = await Promise.all([
    loadBuilder[runKindOf(participants)](),
    findInAny(participants.clients, 'call') && import('./build/check-calls.ts'),
    isOverload(participants) ? import('./build/check-overload.ts') : undefined,
    script.faults.some(({ when }) => 'after' in when) ? import('./judge/next-fault.ts') : undefined,
  ]);
  const { setup, diagnostics } = checkScript(script, build, { ...calls, ...overload });
  return setup && diagnostics.length === 0 ? runUnjudged(script, setup, triggers?.nextFault) : undefined;
}
