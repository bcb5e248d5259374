import { processesOf } from '../../../core/pictures/stage/processes.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { run } from '../../../core/authoring/language/index.ts';
import { faultKindsOf, outlastingMs, type PlayedText } from '../../../core/authoring/language/offer-faults.ts';
import { annotateSteps, stagedRunOfText, stepOfEvent } from '../../../core/authoring/language/stage.ts';
import { type DebuggedRun, debuggedRun } from '../../../core/pictures/debugger/debugged-run.ts';
import type { PageFaults } from '../../debugger/what-if/options.ts';
import { runWithoutFaultyExpectations } from './answer.ts';

export interface StagedText extends DebuggedRun {
  text: string;
  faults: Omit<PageFaults, 'apply'>;
  /** The step at which the first false expectation fails. */
  failingStep: number | undefined;
}

/** @returns undefined for a text that has no figure either. */
export function stageText(text: string): { staged: StagedText; played: PlayedText } | undefined {
  const whole = run(text);
  const result = whole.run ? whole : runWithoutFaultyExpectations(text, whole.diagnostics);
  const { script, setup, scenario, run: view, figure, judged } = result;
  if (!setup || !scenario || !view || !figure) return undefined;
  const debugged = debuggedRun(stagedRunOfText({ script, run: view, setup }), figure);
  annotateSteps(debugged.stage, result);
  const played = { text, script, setup, scenario, run: view };
  const failed = judged?.find(({ holds }) => !holds);
  const failingStep = failed && stepOfEvent(debugged.stage, failed.failsAtMs ?? failed.atMs ?? Infinity);
  return { staged: { ...debugged, text, faults: faultsIn(played, debugged.stage), failingStep }, played };
}

function faultsIn(played: PlayedText, { boxes }: Stage): StagedText['faults'] {
  const kinds = boxes.flatMap((box) => {
    // The members of a crowd are alike, and each check builds the whole text.
    const shared = box.kind === 'crowd' ? faultKindsOf(played, box.members[0]!) : [];
    return processesOf(box).map((id) => [id, shared.length > 0 ? shared : faultKindsOf(played, id)] as const);
  });
  return {
    targets: kinds.flatMap(([id, own]) => (own.length > 0 ? id : [])),
    only: { message: ['drop', 'delay'], process: Object.fromEntries(kinds) },
    lengthMs: outlastingMs(played),
    delayMs: 2000,
  };
}
