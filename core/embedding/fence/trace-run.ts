import { choose, requestOfTrace } from '../../../lessons/kit/choose.ts';
import type { Simulate } from '../../authoring/language/index.ts';
import type { Trace } from '../../trace/record.ts';
import { type Catalog, findModel } from './catalog.ts';
import { checkDrawable } from './check-drawable.ts';
import { labelReal } from './label-real.ts';
import { lessonRun } from './lesson-run.ts';
import { reopenText } from './reopen-text.ts';
import type { ResolvedRun } from './resolved-run.ts';
import { textRun } from './text-run.ts';

/** @returns the run that a lesson's or a text's trace has recorded. @throws {UsageError | ChoiceError} */
export function traceRun(catalog: Catalog, trace: Trace, simulate?: Simulate): ResolvedRun {
  const { header } = trace;
  checkDrawable(trace);
  if (header.ownCode || header.text !== undefined) return labelReal(textRun(reopenText(trace, simulate)));
  const request = requestOfTrace(header);
  const model = findModel(catalog, header.lesson, request);
  return labelReal(lessonRun(catalog, model, choose(model, request), trace));
}
