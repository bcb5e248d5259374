/** A lesson's question, and its variants' titles and summaries, are written for the default settings. These words fit any run. */
import { formatDecision } from '../../core/simulator/scenario/decision.ts';
import { defaultKnobs } from './knobs.ts';
import type { Model, Variant } from './model.ts';
import type { Choices } from './run.ts';

type TitledVariant = Pick<Variant, 'id' | 'title' | 'knobs' | 'titleKnobs' | 'isSituation'>;
type TitledRun = Omit<Choices<TitledVariant>, 'seed'>;

export function changedKnobs(lesson: Pick<Model, 'knobs'>, { variant, knobs }: TitledRun): string[] {
  const usual = defaultKnobs(lesson, variant);
  return Object.keys(usual).filter((id) => knobs[id] !== usual[id]);
}

/** @returns the changed knobs and the decisions, as `--set` and `--decide` take them. */
export function changesOf(lesson: Pick<Model, 'knobs'>, run: TitledRun): string[] {
  const settings = changedKnobs(lesson, run).map((id) => {
    const { choices, min } = lesson.knobs[id]!;
    return `${id}=${choices?.[run.knobs[id]! - min] ?? run.knobs[id]}`;
  });
  return [...settings, ...run.decisions.map(formatDecision)];
}

/** @returns the variant's title, unless the run's changes may have made it false. */
export function variantTitle(lesson: Pick<Model, 'knobs'>, run: TitledRun): string {
  const { id, title, knobs = {}, titleKnobs = Object.keys(knobs), isSituation } = run.variant;
  const changed = changedKnobs(lesson, run);
  if (changed.some((knob) => titleKnobs.includes(knob))) return `Variant “${id}”, with other settings`;
  return isSituation && changed.length + run.decisions.length > 0 ? `Based on “${title}”` : title;
}

export function runTitle(lesson: Pick<Model, 'title' | 'knobs'>, run: TitledRun): string {
  return `${lesson.title}: ${variantTitle(lesson, run)}`;
}
