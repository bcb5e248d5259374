import type { Figure } from '../../../core/frame/figure/figure.ts';
import { element, elementsOf, escaped, markupOf, toldIn, type Element } from '../../../core/frame/figure/svg.ts';
import { findLesson } from '../../../lessons/kit/choose.ts';
import { lessons } from '../../../lessons/index.ts';
import { posterOf } from '../run-of.ts';

/** The figure's size in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 720, height: 326 }, narrow: { width: 328, height: 232 } };

/** The run that stands for the site. */
export function heroFigure(): Figure {
  return posterOf(findLesson(lessons, 'two-holders'));
}

/** @returns that run until just before anybody writes, with the question in place of the answer. */
export function heroHtml(): string {
  const figure = heroFigure();
  const firstWrite = figure.arrows[0]!;
  const nowMs = firstWrite.sentMs - 100;
  const ahead = [{ lanes: [firstWrite.to], label: 'Who writes?' }];
  const label = escaped(toldIn(figure, nowMs));
  return Object.entries(rooms)
    .map(([name, room]) => {
      const drawing = inLayers(elementsOf(figure, { ...room, nowMs, ahead }, (_, look) => ({ 'data-look': look })));
      return `<svg class="${name}" viewBox="0 0 ${room.width} ${room.height}" role="img" aria-label="${label}">${drawing}</svg>`;
    })
    .join('');
}

/** Groups what is animated together: an animation for each shape would keep a phone busy. */
function inLayers(elements: readonly Element[]): string {
  return ['frame', 'bars', 'labels']
    .map((layer) => element('g', { class: layer }, ...elements.filter((element) => layerOf(element) === layer)))
    .map(markupOf)
    .join('');
}

function layerOf({ tagName, properties }: Element): string {
  const isName = tagName === 'text' && properties['x'] === 0;
  if (isName || properties['data-look'] === 'hair' || properties['data-look'] === 'tick') return 'frame';
  return tagName === 'text' ? 'labels' : 'bars';
}
