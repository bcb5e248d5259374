import { namedBy } from '../../../lessons/extras/playground/set.ts';
import { choose, type RunRequest } from '../../../lessons/kit/choose.ts';
import { newNamesIn, withNewNames } from '../../../lessons/kit/element/new-names.ts';
import { checkBeat } from '../../../lessons/kit/element/primer-attributes.ts';
import type { FigureSettingName } from '../../../lessons/kit/element/settings.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { isLesson, type Lesson } from '../../../lessons/kit/lesson.ts';
import { whatHappened } from '../../../lessons/kit/outcome/outcome.ts';
import { type Choices, draw, play, verdicts } from '../../../lessons/kit/run.ts';
import { type Catalog, findModel } from './catalog.ts';
import { type FenceSpec, harmExpectation, misspeltSetting, SettingError, withSetting } from './figure-spec.ts';
import { lessonCoverage } from './lesson-coverage.ts';
import { lessonRun } from './lesson-run.ts';
import { primerNamed, withShownPresses } from './primer-runs.ts';
import { holdsUnless, type Verdict } from '../../text/verdict.ts';
import type { Coverage } from '../../authoring/language/judge/untested.ts';
import type { LineResult } from '../../authoring/language/prove.ts';
import type { ResolvedRun } from './resolved-run.ts';

/** The run of the lesson that a figure names. */
export interface NamedLesson extends Omit<Coverage, 'undecided'> {
  run: ResolvedRun;
  /** Its outcome, in a sentence. */
  says: string;
  isHarmed: boolean;
  /** `says`, and how an earlier edition would describe the same run. */
  descriptions: string[];
  /** The figure's own `expect` lines, or else the lesson's claims. */
  expected: readonly LineResult[];
  verdict: Verdict;
}

/** A primer's beat is a variant rather than a moment, and its usual view is the stage. @throws {SettingError} */
export function withPrimerSettings(catalog: Catalog, spec: FenceSpec): FenceSpec {
  const { beat, ...settings } = spec.settings;
  const primer = settings.lesson && primerNamed(catalog, namedBy(settings.lesson.value)[0]);
  if (!primer) return spec;
  if (beat && settings.variant) throw new SettingError(beat.line, 'set "variant" or "beat", not both');
  withSetting(spec, 'beat', (id) => checkBeat(primer.id, id, Object.keys(primer.beats)));
  if (beat) settings.variant = beat;
  if (!settings.machine) settings.view ??= { value: 'stage', line: settings.lesson!.line };
  return { ...spec, settings };
}

/** @param spec has a `lesson`. @throws {SettingError} */
export function playLesson(catalog: Catalog, spec: FenceSpec): NamedLesson {
  const { model, choices } = chosenIn(catalog, spec);
  const own = expectationsIn(spec.text);
  const trace = play(model, choices);
  const newNames = withSetting(spec, 'names', (names) => newNamesIn(names, draw(model, trace)));
  const rename = <T>(data: T): T => (newNames ? withNewNames(newNames, data) : data);
  const { says, isHarmed } = rename(whatHappened(model, trace));
  const noHarm = isHarmed ? [] : own.filter(({ harm }) => !harm).map((expectation) => expectation.line);
  const { untested, caveats } = rename(
    lessonCoverage(model, choices, trace, { faults: spec.settings.do?.line, noHarm }),
  );
  const remarks = caveats.slice(0, 1).map((caveat) => caveat.says);
  const result = (line: number, text: string, isMet: boolean, seen: string): LineResult => {
    const verdict: Verdict = isMet ? holdsUnless(untested, seen, remarks) : { status: 'broken', says: seen, line };
    return { line, text, verdict, says: seen, isUnmet: !isMet };
  };
  const { line } = spec.settings.knobs ?? spec.settings.lesson!;
  const advice = `${says} If that is your point, add the line "expect ${isHarmed ? '' : 'no '}harm".`;
  // The outcome describes the whole run, so it is no evidence for any one of the lesson's claims.
  const claimResult = (statement: string, isMet: boolean): LineResult =>
    isMet
      ? { ...result(line, statement, true, says), says: '' }
      : result(line, statement, false, `This run doesn’t show that. Its outcome: ${advice}`);
  const expected =
    own.length > 0
      ? own.map(({ line, text, harm }) => result(line, text, harm === isHarmed, says))
      : verdicts(choices.variant, trace).map(({ statement, verdict }) =>
          claimResult(rename(statement).replace(/\.$/, ''), verdict === 'holds'),
        );
  const descriptions = wordingsOf(model).map((edition) => rename(whatHappened(edition, trace)).says);
  const run = lessonRun(catalog, model, choices, trace, rename);
  const broken = expected.find((claim) => claim.verdict.status === 'broken');
  const verdict = broken?.verdict ?? holdsUnless(untested, says, remarks);
  return { run, says, isHarmed, descriptions, expected, untested, caveats, verdict };
}

/** Each way in which a release may have described the model's runs. Up to 0.7.0, no heading spoke of undone work. */
function wordingsOf(model: Model): Model[] {
  const earlier = model.earlier?.describesLaterRuns ? [model.earlier] : [];
  if (!isLesson(model)) return [model, ...earlier];
  const withoutWork: Lesson = { ...model, story: { ...model.story, work: () => ({ verdict: 'holds' }) } };
  return [model, withoutWork, ...earlier];
}

function chosenIn(catalog: Catalog, spec: FenceSpec): { model: Model; choices: Choices } {
  const [id, afterSlash] = namedBy(spec.settings.lesson!.value);
  const variant = spec.settings.variant?.value ?? afterSlash;
  if (afterSlash !== undefined && afterSlash !== variant)
    throw new SettingError(spec.settings.variant!.line, `the variant is already set to "${afterSlash}"`);
  const knobs = withSetting(spec, 'knobs', knobsIn) ?? [];
  const model = withSetting(spec, 'lesson', () => findModel(catalog, id, { variant, knobs }))!;
  // The request grows by one setting at a time, so that a mistake is reported on its own line.
  const request: RunRequest = {};
  const add = (name: FigureSettingName, part: (value: string) => RunRequest) =>
    withSetting(spec, name, (value) => choose(model, Object.assign(request, part(value))));
  add(spec.settings.variant ? 'variant' : 'lesson', () => ({ variant }));
  add('knobs', () => ({ knobs }));
  add('seed', (seed) => ({ seed }));
  add('do', (decisions) => ({ decisions: decisions.match(/\S+/g) ?? [] }));
  return { model, choices: withShownPresses(catalog, model, choose(model, request)) };
}

function knobsIn(text: string): [string, string][] {
  return (text.replace(/ ?= ?/g, '=').match(/[^\s,]+/g) ?? []).map((word) => {
    const [, id, value] = /^([^=]+)=(.+)$/.exec(word) ?? [];
    if (id === undefined || value === undefined) throw new RangeError(`"knobs" takes NAME=VALUE, not "${word}"`);
    return [id, value];
  });
}

function expectationsIn(sentences: string): { line: number; text: string; harm: boolean }[] {
  return sentences.split('\n').flatMap((source, at) => {
    const text = source.trim();
    if (text === '' || text.startsWith('#')) return [];
    const found = harmExpectation.exec(text);
    if (found) return [{ line: at + 1, text, harm: found[1] === undefined }];
    const rule = 'a figure that names a lesson takes no sentences except "expect harm" or "expect no harm"';
    throw new SettingError(at + 1, misspeltSetting(text) ?? rule);
  });
}
