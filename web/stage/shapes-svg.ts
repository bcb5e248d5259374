import type { Shape } from '../../core/pictures/shapes/shape.ts';
import { elementOf, markupOf } from '../../core/pictures/shapes/svg.ts';

/** @returns the content of an SVG, for a page that has `stageLooks`. */
export function shapesSvg(shapes: readonly Shape[]): string {
  const elements = shapes.flatMap((shape) => elementOf(shape, (_, look) => ({ 'data-look': look })));
  return elements.map(markupOf).join('');
}
