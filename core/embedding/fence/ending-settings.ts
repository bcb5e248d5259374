/** The view `ending` shows the two runs that a lesson has chosen, so it takes nothing that would choose or change a run. */
import { didYouMean } from '../../text/did-you-mean.ts';
import { type FenceSpec, hasOnlyComments, SettingError, withSetting } from './figure-spec.ts';

/** @param known the ids of all lessons. @returns the lesson's id. @throws {SettingError} */
export function readEndingSettings(spec: FenceSpec, known: readonly string[]): string {
  const { lesson, view, caption: _, ...others } = spec.settings;
  if (!lesson) throw new SettingError(view!.line, 'the view "ending" needs a lesson, such as two-holders');
  const refusal = (line: number, what: string): SettingError =>
    new SettingError(line, `the view "ending" shows the lesson's own runs; remove ${what}, or use the view "stage"`);
  const [other] = Object.entries(others);
  if (other) throw refusal(other[1].line, `"${other[0]}"`);
  const sentence = spec.text.split('\n').findIndex((line) => !hasOnlyComments(line));
  if (sentence >= 0) throw refusal(sentence + 1, 'this line');
  return withSetting(spec, 'lesson', (name) => lessonWithEnding(name, known))!;
}

/** @throws {RangeError} for anything but one of the `known` ids. */
export function lessonWithEnding(name: string, known: readonly string[]): string {
  if (known.includes(name)) return name;
  const [id = ''] = name.split('/');
  const meant = known.includes(id) ? id : didYouMean(id, known);
  const advice = meant === undefined ? 'name a lesson, such as two-holders' : `did you mean "${meant}"?`;
  throw new RangeError(`"${name}" has no view "ending"; ${advice}`);
}
