import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Stage } from '../../../core/frame/stage/stage.ts';
import { run } from '../../../core/language/index.ts';
import { participantOffers, type PlayedText } from '../../../core/language/offer-faults.ts';
import { stageOfText } from '../../../core/language/stage.ts';
import { runWithoutFaultyExpectations } from './answer.ts';

/** What the debugger shows for a text. Plain data, since a worker computes it. */
export interface StagedText {
  text: string;
  stage: Stage;
  figure: Figure;
  /** By box, those of its participants for which there is a fault. */
  targets: Record<string, { id: string; name: string }[]>;
  /** The step at which the first false expectation fails. */
  failingStep: number | undefined;
}

/** @returns undefined for a text that has no figure either. */
export function stageText(text: string): { staged: StagedText; played: PlayedText } | undefined {
  const whole = run(text);
  const result = whole.run ? whole : runWithoutFaultyExpectations(text, whole.diagnostics);
  const { script, setup, scenario, run: view, figure, judged } = result;
  if (!setup || !scenario || !view || !figure) return undefined;
  const stage = stageOfText(result)!;
  const played = { text, script, setup, scenario, run: view };
  const hasOffers = (id: string) => participantOffers(played, id, 0).length > 0;
  const targets = stage.boxes.map(({ id: box, kind, members }) => {
    // The members of a crowd are alike, and each check builds the whole text.
    const isAlike = kind === 'crowd' && hasOffers(members[0]!);
    const ids = isAlike ? members : members.filter(hasOffers);
    return [box, ids.map((id) => ({ id, name: view.capitalize(view.whoIs(id)) }))] as const;
  });
  const failed = judged?.find(({ holds }) => !holds);
  const failingStep = failed && stepOfEvent(stage, failed.failsAtMs ?? failed.atMs ?? Infinity);
  return { staged: { text, stage, figure, targets: Object.fromEntries(targets), failingStep }, played };
}

/** @returns the first step that shows what happens at a time; of several in one millisecond, the one that does harm. */
function stepOfEvent({ steps }: Stage, atMs: number): number {
  // Some verdicts round their times.
  const harm = steps.findIndex((step) => step.isHarm && Math.abs(step.atMs - atMs) <= 0.5);
  const first = harm >= 0 ? harm : steps.findIndex((step) => step.atMs >= atMs - 0.5);
  return first >= 0 ? first : steps.length - 1;
}
