import { captionOf, checkFigure } from '../../core/node/docs/check-figure.ts';
import { readElement } from '../../core/node/docs/figure-spec.ts';
import { stepperStyles } from '../../core/stepper/stepper.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';
import { lessonLink } from './attributes.ts';
import { prepareCharts, prepareLesson } from './package-data.ts';
import type { LoadedFigure } from './primer.ts';
import css from './view.css?inline';
import { showView } from './view.ts';
import { reportProblems } from './written.ts';

const sheet = new CSSStyleSheet();
sheet.replaceSync(stepperStyles + css);

/**
 * Makes the figure that a fence with these settings would have. The export of `embed/views.js`.
 * @throws with the first mistake.
 */
export async function fenced(text: string, read: AttributeReader): Promise<LoadedFigure> {
  const spec = readElement(read, text, 0);
  const { lesson, view, machine } = spec.settings;
  const needsCharts = machine !== undefined || view?.value === 'statechart';
  if (lesson) await prepareLesson(lesson.value.split('/')[0]!);
  if (needsCharts) await prepareCharts();
  const checked = checkFigure(spec);
  reportProblems(checked.played);
  const extras = {
    caption: captionOf(spec, checked),
    words: read('words'),
    href: lessonLink(read, '', document.baseURI, document.baseURI),
  };
  return { sheet, show: (container, onRest) => showView(container, checked.view!, extras, onRest) };
}
