import { checkText, provenRun, publishedRun, textCaption, withoutRun } from '../../embedding/fence/check-text.ts';
import { readEndingSettings } from '../../embedding/fence/ending-settings.ts';
import { captionFrom, type FenceSpec, SettingError } from '../../embedding/fence/figure-spec.ts';
import { figureView, ownMachineOf } from '../../embedding/fence/figure-view.ts';
import { withDoubts } from '../../embedding/fence/lesson-coverage.ts';
import { summaryOf } from '../../text/verdict.ts';
import type { MachineFile } from '../../embedding/fence/machine-file.ts';
import { type NamedLesson, playLesson, withPrimerSettings } from '../../embedding/fence/named-lesson.ts';
import type { Proof, ProveOptions } from '../../authoring/language/prove.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import type { PlacedDiagram } from '../../pictures/statechart/diagram.ts';
import type { Theme } from '../../pictures/shapes/colours.ts';
import { diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { catalog, lessonIds } from '../views/package-data.ts';
import { staticEnding, staticView, type StaticView } from '../views/static-view.ts';

export interface CheckedFigure extends Proof {
  lesson?: NamedLesson;
  /** Absent after a mistake, and possibly with `draws: false`. */
  view?: StaticView;
  run?: ResolvedRun;
  /** In place of a view, for a machine from a file. */
  ownMachine?: PlacedDiagram;
}

interface FigureCheckOptions extends Pick<ProveOptions, 'seeds' | 'ticks' | 'draws' | 'onSeed'> {
  theme?: Theme | undefined;
  /** Absent for the element, which can't read files. */
  readMachine?: (named: MachineFile) => PlacedDiagram;
}

/**
 * Checks one fence.
 * A text may run with many seeds, and a lesson runs with the one that is shown.
 *
 * @returns what `prove` returns, so all of report.ts applies: wrong settings are diagnostics, and a lesson's claims are in `expected`.
 */
export function checkFigure(
  spec: FenceSpec,
  { theme, readMachine, ...options }: FigureCheckOptions = {},
): CheckedFigure {
  if (spec.mistakes?.length) return withoutRun(spec, spec.mistakes);
  try {
    if (spec.settings.view?.value === 'ending') {
      const id = readEndingSettings(spec, lessonIds);
      return { ...withoutRun(spec), view: options.draws === false ? undefined : staticEnding(id, { theme }) };
    }
    spec = withPrimerSettings(catalog, spec);
    const { view, machine, at, beat } = spec.settings;
    // These settings can only be checked against the figure.
    const draws = options.draws !== false || [view, machine, at, beat].some(Boolean);
    const lesson = spec.settings.lesson && playLesson(catalog, spec);
    const checked = lesson ? lessonProof(spec, lesson) : checkText(spec, { ...options, draws });
    const { played } = checked;
    if (!draws || played.diagnostics.length > 0) return checked;
    const ownMachine = ownMachineOf(spec, !lesson && !played.figure, readMachine);
    if (ownMachine) return { ...checked, ownMachine };
    const run = lesson?.run ?? provenRun(checked);
    const shown = lesson?.run ?? publishedRun(checked);
    return { ...checked, run, view: figureView(spec, (request) => staticView(shown, { ...request, theme })) };
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    return withoutRun(spec, [diagnosticAt(error.line, 'invalid-setting', error.message)]);
  }
}

function lessonProof(spec: FenceSpec, lesson: NamedLesson): CheckedFigure {
  const { expected, untested, caveats, verdict } = lesson;
  const says = verdict.status === 'holds' ? `True. ${summaryOf(verdict)}` : summaryOf(verdict);
  // A primer may have no claim, which makes its figure an illustration.
  const isIllustration = expected.length === 0 && verdict.status === 'unknown';
  return {
    ...withoutRun(spec),
    expected,
    untested,
    caveats,
    headline: isIllustration ? { says } : { verdict, says },
    lesson,
  };
}

/** @returns the words under a figure. */
export function captionOf(spec: FenceSpec, proof: CheckedFigure): string {
  const { played, lesson, view } = proof;
  if (!lesson) return textCaption(spec, proof, view?.title);
  return captionFrom(spec, played.script.title ?? view?.title, withDoubts(lesson));
}
