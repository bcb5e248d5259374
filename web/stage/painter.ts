import type { Attachment } from 'svelte/attachments';
import type { Shape } from '../../core/frame/figure/shape.ts';
import { elementOf } from '../../core/frame/figure/svg.ts';

/**
 * Paints one picture after another into an <svg>, and leaves alone every element whose shape is unchanged.
 *
 * Most of a picture is the same from one step to the next. A template would match shapes by index, so one new shape
 * would make the browser restyle and lay out all that follow it. A path that moves keeps its element.
 */
export function createPainter(): (shapes: readonly Shape[]) => Attachment {
  /** By shape. A picture may have the same shape several times. */
  let painted = new Map<string, Element[]>();
  const outlines = new WeakMap<Element, string>();

  return (shapes) => (svg) => {
    const unused = painted;
    painted = new Map();
    const elements = shapes.map((shape) => {
      const key = keyOf(shape);
      const element = unused.get(key)?.shift() ?? createElement(shape);
      if (shape.is === 'path') {
        if ((outlines.get(element) ?? shape.d) !== shape.d) element.setAttribute('d', shape.d);
        outlines.set(element, shape.d);
      }
      painted.set(key, [...(painted.get(key) ?? []), element]);
      return element;
    });
    for (const element of [...unused.values()].flat()) element.remove();
    let next = svg.firstElementChild;
    for (const element of elements) {
      if (element === next) next = next.nextElementSibling;
      else svg.insertBefore(element, next);
    }
  };
}

function keyOf(shape: Shape): string {
  return shape.is === 'path' ? shape.look : Object.values(shape).join();
}

function createElement(shape: Shape): Element {
  const markup = elementOf(shape, (_is, look) => ({ 'data-look': look }));
  const element = document.createElementNS('http://www.w3.org/2000/svg', markup.tagName);
  for (const [name, value] of Object.entries(markup.properties)) element.setAttribute(name, String(value));
  if (shape.is === 'text') element.textContent = shape.text;
  return element;
}
