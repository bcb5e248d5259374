import { readSeed } from '../../../lessons/kit/choose.ts';
import { coverageOf } from '../../language/judge/untested.ts';
import { verdictOf } from '../../language/judge/verdict.ts';
import { diagnosticAt, type Diagnostic } from '../../language/parse/diagnostic.ts';
import { parseText } from '../../language/parse/parse-text.ts';
import type { PlacedDiagram } from '../../frame/chart/diagram.ts';
import type { Theme } from '../../frame/figure/paint.ts';
import { type MachineFile, machineFile } from '../own-machine/machine-file.ts';
import { type ResolvedRun, resolveRun, type StaticView } from '../views/index.ts';
import { readView } from '../views/static-view.ts';
import { figureView, onLine } from './figure-view.ts';
import { misspeltSetting, SettingError, withSetting, type FenceSpec } from './figure-spec.ts';
import { playLesson, withPrimerSettings, type NamedLesson } from './named-lesson.ts';
import { prove, type Proof, type ProveOptions } from './prove.ts';

export interface CheckedFigure extends Proof {
  lesson?: NamedLesson;
  /** Absent after a mistake, and possibly with `draws: false`. */
  view?: StaticView;
  run?: ResolvedRun;
  /** In place of a view, for a machine from a file. */
  ownMachine?: PlacedDiagram;
}

interface FigureCheckOptions extends Pick<ProveOptions, 'seeds' | 'draws' | 'onSeed'> {
  theme?: Theme | undefined;
  /** Absent for the element, which can't read files. */
  readMachine?: (named: MachineFile) => PlacedDiagram;
}

/**
 * Checks one fence.
 * A text runs with many seeds, and a lesson with the one that is shown.
 *
 * @returns what `prove` returns, so all of report.ts applies: wrong settings are diagnostics, and a lesson's claims are in `expected`.
 */
export function checkFigure(
  spec: FenceSpec,
  { theme, readMachine, ...options }: FigureCheckOptions = {},
): CheckedFigure {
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
    const ownMachine = ownMachineOf(spec, !lesson && !played.figure, readMachine);
    if (ownMachine) return { ...checked, ownMachine };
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

/** @param isAlone the fence has no run. @returns undefined unless the fence names a file. @throws {SettingError} */
function ownMachineOf(
  { settings }: FenceSpec,
  isAlone: boolean,
  readMachine: FigureCheckOptions['readMachine'],
): PlacedDiagram | undefined {
  const { machine, view, at } = settings;
  const named = machineFile(machine?.value);
  // In a run, a name such as `api.v2` is a participant's.
  if (!machine || !named || (!isAlone && !named.file.startsWith('.'))) return undefined;
  if (!readMachine)
    throw new SettingError(
      machine.line,
      `the element can't read ${named.file}, since it runs in a browser; use a fence, or "zootrope figure --machine FILE"`,
    );
  if (!isAlone) throw new SettingError(machine.line, 'a machine from a file has no run; give it a fence of its own');
  if (at) throw new SettingError(at.line, '"at" does not apply to a machine without a run');
  onLine(view?.line, () => readView({ view: view?.value, machine: machine.value }));
  return onLine(machine.line, () => readMachine(named));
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
