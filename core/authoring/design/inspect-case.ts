import { preludeMs, type DesignInspection, type ParticipantEffect } from '../../machines/program/design-protocol.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';
import type { CodeCoverage } from '../sandbox/unrun-code.ts';
import { designSetup } from './actors.ts';

export type InspectedCase = DesignInspection & CodeCoverage;

/** It bypasses the cache of turns, since the answer changes with every run. @returns undefined if that exceeds a limit. */
export function inspectCase(
  sandbox: Sandbox,
  code: string,
  program: CodeCoverage['program'],
  index: number,
): InspectedCase | undefined {
  const history = { event: { type: 'inspect', nowMs: preludeMs }, earlier: null };
  try {
    const effects = sandbox.runTurn(designSetup('judge', index), history) as ParticipantEffect[];
    const inspection = effects.find((effect) => effect.type === 'inspected')?.inspection;
    return inspection && { ...inspection, code, program };
  } catch (error) {
    if (error instanceof ProgramError) return undefined;
    throw error;
  }
}
