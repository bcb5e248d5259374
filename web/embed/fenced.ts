import { type DrawingSize, svgInPage } from '../../core/pictures/shapes/in-page.ts';
import { make } from '../../core/embedding/stepper/make.ts';
import { addStepper, nodeOf, stepperStyles } from '../../core/embedding/stepper/stepper.ts';
import type { TimelinePainter } from '../../core/pictures/views/timeline.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';
import { lessonLink } from './attributes.ts';
import { chooseView } from './choose-view.ts';
import type { LoadedFigure } from './primer.ts';
import css from './view.css?inline';

const sheet = new CSSStyleSheet();
sheet.replaceSync(stepperStyles + css);

/**
 * Makes the figure that a fence with these settings would have. The export of `embed/views.js`.
 * @throws with the first mistake.
 */
export async function fenced(
  text: string,
  read: AttributeReader,
  drawTimeline: TimelinePainter,
): Promise<LoadedFigure> {
  const { title, caption, stops, initial, drawing } = await chooseView({ text, read, drawTimeline });
  const draw = (at: number, size: DrawingSize) => svgInPage(drawing(at, size), size, { title });
  const href = lessonLink(read, '', document.baseURI, document.baseURI);
  const words = read('words');
  // Each step is drawn on demand, so none is skipped.
  const stepAt = (at: number) => ({
    text: (at === initial ? words : null) ?? stops[at]!.text,
    position: `${stops[at]!.time} · ${at + 1} of ${stops.length}`,
    picture: [draw(at, 'wide'), draw(at, 'narrow')].map(nodeOf),
  });
  const show: LoadedFigure['show'] = (container, onRest) => {
    const figcaption = make('figcaption', {}, caption);
    const box = make('figure', { className: 'frame', ariaLabel: title, tabIndex: -1 }, figcaption);
    const link = href === null ? '' : make('a', { href, target: '_top' }, 'Open the lesson');
    // A single picture has no row of buttons to hold the link.
    if (stops.length === 1 && link) figcaption.append(' ', link.cloneNode(true));
    const onShow = (at: number, text: string) => onRest({ atMs: stops[at]!.atMs, text });
    container.replaceChildren(box);
    addStepper(box, { count: stops.length, initial, stepAt, keyTarget: box, link, onShow });
    return () => box.remove();
  };
  return { sheet, show };
}
