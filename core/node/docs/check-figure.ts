import { readSeed } from '../../../lessons/kit/choose.ts';
import { coverageOf } from '../../language/judge/untested.ts';
import { verdictOf } from '../../language/judge/verdict.ts';
import { diagnosticAt, type Diagnostic } from '../../language/parse/diagnostic.ts';
import { parseText } from '../../language/parse/parse-text.ts';
import type { Theme } from '../../frame/figure/paint.ts';
import { type ResolvedRun, resolveRun, type StaticView } from '../views/index.ts';
import { figureView } from './figure-view.ts';
import { misspeltSetting, SettingError, withSetting, type FenceSpec } from './figure-spec.ts';
import { playLesson, withPrimerSettings, type NamedLesson } from './named-lesson.ts';
import { prove, type Proof, type ProveOptions } from './prove.ts';

export interface CheckedFigure extends Proof {
  lesson?: NamedLesson;
  /** Absent after a mistake, and possibly with `draws: false`. */
  view?: StaticView;
  run?: ResolvedRun;
}

interface FigureCheckOptions extends Pick<ProveOptions, 'seeds' | 'draws' | 'onSeed'> {
  theme?: Theme | undefined;
}

/**
 * Checks one fence.
 * A text runs with many seeds, and a lesson with the one that is shown.
 *
 * @returns what `prove` returns, so all of report.ts applies: wrong settings are diagnostics, and a lesson's claims are in `expected`.
 */
export function checkFigure(spec: FenceSpec, { theme, ...options }: FigureCheckOptions = {}): CheckedFigure {
  if (spec.mistakes?.length) return withoutRun(spec, spec.mistakes);
  try {
    spec = withPrimerSettings(spec);
    const { view, machine, at, beat } = spec.settings;
    // These settings can only be checked against the figure.
    const draws = options.draws !== false || [view, machine, at, beat].some(Boolean);
    const lesson = spec.settings.lesson && playLesson(spec);
    const checked = lesson
      ? { ...withoutRun(spec), expected: lesson.expected, lesson }
      : checkText(spec, { ...options, draws });
    const { played } = checked;
    if (!draws || played.diagnostics.length > 0) return checked;
    const run = lesson?.run ?? (played.figure && resolveRun({ text: played }));
    if (run && !lesson) run.title = played.script.title ?? run.lead;
    return { ...checked, run, view: figureView(spec, run, theme) };
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    return withoutRun(spec, [diagnosticAt(error.line, 'invalid-setting', error.message)]);
  }
}

/** @returns the words under a figure: its title, what was expected, and the verdict. */
export function captionOf(spec: FenceSpec, proof: CheckedFigure): string {
  const { played, expected, lesson, view } = proof;
  const title = spec.settings.caption?.value ?? played.script.title ?? (played.figure ? undefined : view?.title);
  // The verdict's “True.” answers these, so nothing may come between them.
  const claims = lesson ? [] : expected.map(({ text }) => text.replace(/^expect:?\s+|\.$/gi, ''));
  const expectation = claims.length > 0 && `Expected: ${claims.join('; ')}.`;
  const words = [title?.replace(/[^.?!…]$/, '$&.'), expectation, lesson?.says ?? verdictOf(played, proof)?.says];
  return words.filter(Boolean).join(' ');
}

function checkText(spec: FenceSpec, options: ProveOptions): Proof {
  const lines = spec.text.split('\n');
  const isMachineAlone = spec.settings.machine && lines.every((line) => /^\s*(#|$)/.test(line));
  const seed = withSetting(spec, 'seed', readSeed);
  const proof = isMachineAlone
    ? withoutRun(spec)
    : prove(spec.text, { ...options, ...(seed !== undefined && { seed }) });
  for (const { line } of proof.played.diagnostics) {
    const message = misspeltSetting(lines[line - 1] ?? '');
    if (message !== undefined) throw new SettingError(line, message);
  }
  for (const name of ['variant', 'knobs', 'do', 'beat', 'names'] as const) {
    const setting = spec.settings[name];
    if (setting) throw new SettingError(setting.line, `"${name}" needs a lesson, such as "lesson: two-holders"`);
  }
  return proof;
}

function withoutRun({ text }: FenceSpec, diagnostics: readonly Diagnostic[] = []): Proof {
  const played = { script: parseText(text).script, diagnostics };
  return { played, expected: [], idle: [], ...coverageOf(played) };
}
