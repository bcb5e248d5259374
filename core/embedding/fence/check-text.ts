import { readSeed } from '../../../lessons/kit/choose.ts';
import type { Diagnostic } from '../../authoring/language/parse/diagnostic.ts';
import { type TextHeadline, plainHeadline } from '../../authoring/language/judge/verdict.ts';
import { parseText } from '../../authoring/language/parse/parse-text.ts';
import { resemblesDesign } from './design-spec.ts';
import {
  captionFrom,
  type FenceSpec,
  hasOnlyComments,
  misspeltSetting,
  SettingError,
  withSetting,
} from './figure-spec.ts';
import { type Proof, proofOf, prove, type ProveOptions } from '../../authoring/language/prove.ts';
import type { ResolvedRun } from './resolved-run.ts';
import { textRun } from './text-run.ts';

/** Runs a figure that names no lesson. @throws {SettingError} */
export function checkText(spec: FenceSpec, options: ProveOptions): Proof {
  if (resemblesDesign(spec.text) && parseText(spec.text).diagnostics.length > 0)
    throw new SettingError(
      1,
      'JavaScript doesn’t run here; put a design in a "js zootrope" fence, or draw it with "zootrope figure"',
    );
  const lines = spec.text.split('\n');
  const isMachineAlone = spec.settings.machine && hasOnlyComments(spec.text);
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

export function withoutRun({ text }: FenceSpec, diagnostics: readonly Diagnostic[] = []): Proof {
  return proofOf({ script: parseText(text).script, diagnostics });
}

/** @returns undefined for a machine alone. */
export function provenRun({ played }: Proof): ResolvedRun | undefined {
  const shown = played.figure && textRun(played);
  return shown && { ...shown, title: played.script.title ?? shown.lead };
}

/** As `provenRun`, for a figure in somebody's page, whose title says what happened and not that an expectation is true. */
export function publishedRun(proof: Proof): ResolvedRun | undefined {
  const run = provenRun(proof);
  const { played, headline } = proof;
  return run && headline?.verdict?.status === 'holds'
    ? { ...run, title: played.script.title ?? plainHeadline(headline) }
    : run;
}

/** @returns the figure's title, and what happened. @param viewTitle is used for a machine alone. */
export function textCaption(spec: FenceSpec, proof: Proof, viewTitle: string | undefined): string {
  const { played, expected, headline } = proof;
  const title = played.script.title ?? (played.figure ? undefined : viewTitle);
  if (headline?.verdict?.status === 'holds') return captionFrom(spec, title, ...findingsOf(expected, headline));
  // A false or untested expectation is named, since “Not true.” would otherwise answer nothing.
  const claims = expected.map(({ text }) => text.replace(/^expect:?\s+|\.$/gi, ''));
  const expectation = claims.length > 0 ? `Expected: ${claims.join('; ')}.` : undefined;
  return captionFrom(spec, title, expectation, headline?.says);
}

/** @returns what each expectation found, in the author's order. The headline stands for the one that it is about. */
function findingsOf(expected: Proof['expected'], headline: TextHeadline): string[] {
  const main = plainHeadline(headline);
  return [...new Set([...expected.map(({ says }) => (main.includes(says) ? main : says)), main])];
}
