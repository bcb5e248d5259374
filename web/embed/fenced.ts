import { captionOf, checkFigure } from '../../core/node/docs/check-figure.ts';
import { readElement } from '../../core/node/docs/figure-spec.ts';
import { make } from '../../core/stepper/make.ts';
import { addStepper, nodeOf, stepperStyles } from '../../core/stepper/stepper.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';
import { lessonLink } from './attributes.ts';
import { prepareCharts, prepareLesson } from './package-data.ts';
import type { LoadedFigure } from './primer.ts';
import css from './view.css?inline';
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
  const { title, stops, initial, draw } = checked.view!;
  const href = lessonLink(read, '', document.baseURI, document.baseURI);
  const words = read('words');
  // Each step is drawn on demand, so none is skipped.
  const stepAt = (at: number) => ({
    text: (at === initial ? words : null) ?? stops[at]!.text,
    position: `${stops[at]!.time} · ${at + 1} of ${stops.length}`,
    picture: [draw(at, 'wide'), draw(at, 'narrow')].map(nodeOf),
  });
  const show: LoadedFigure['show'] = (container, onRest) => {
    const caption = make('figcaption', {}, captionOf(spec, checked));
    const box = make('figure', { className: 'frame', ariaLabel: title, tabIndex: -1 }, caption);
    const link = href === null ? '' : make('a', { href, target: '_top' }, 'Open the lesson');
    const onShow = (at: number, text: string) => onRest({ atMs: stops[at]!.atMs, text });
    container.replaceChildren(box);
    addStepper(box, { count: stops.length, initial, stepAt, keyTarget: box, link, onShow });
    return () => box.remove();
  };
  return { sheet, show };
}
