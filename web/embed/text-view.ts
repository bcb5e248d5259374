import { checkText, publishedRun, textCaption } from '../../core/embedding/fence/check-text.ts';
import type { CaptionedView, ViewOrder } from './captioned-view.ts';
import { loadView, withSpec } from './load-view.ts';
import { reportProblems } from './report-problems.ts';

/** Simulates the element's sentences. The export of `embed/text-view.js`. */
export function textView(order: ViewOrder): Promise<CaptionedView> {
  return withSpec(order, async (spec) => {
    const proof = checkText(spec, {});
    reportProblems(proof.played);
    const view = await loadView(spec, publishedRun(proof), order);
    return { ...view, caption: textCaption(spec, proof, view.title) };
  });
}
