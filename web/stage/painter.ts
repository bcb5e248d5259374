import type { Attachment } from 'svelte/attachments';
import { groupBy } from '../../core/collections/group-by.ts';
import { geometryOf, type Shape } from '../../core/pictures/shapes/shape.ts';

interface Painted {
  shape: Shape;
  element: Element;
}

/**
 * Paints one picture after another into an <svg>, and leaves alone every element whose shape is unchanged.
 *
 * Most of a picture is the same from one step to the next. A template would match shapes by index, so one new shape
 * would make the browser restyle and lay out all that follow it. A shape that changes reuses an element with its look.
 */
export function createPainter(): (shapes: readonly Shape[]) => Attachment {
  let painted: Painted[] = [];

  return (shapes) => (svg) => {
    const unused = groupBy(painted, ({ shape }) => shape.look);
    const unchanged = shapes.map((shape) => takeFirst(unused.get(shape.look), (old) => isSame(old, shape)));
    painted = shapes.map(
      (shape, index) =>
        unchanged[index] ??
        paint(
          shape,
          takeFirst(unused.get(shape.look), ({ is }) => is === shape.is),
        ),
    );
    for (const group of unused.values()) for (const { element } of group) element.remove();
    putInOrder(svg, painted);
  };
}

function takeFirst(candidates: Painted[] | undefined, fits: (shape: Shape) => boolean): Painted | undefined {
  const index = candidates?.findIndex(({ shape }) => fits(shape)) ?? -1;
  return index === -1 ? undefined : candidates!.splice(index, 1)[0];
}

function isSame(a: Shape, b: Shape): boolean {
  for (const key in a) if (a[key as keyof Shape] !== b[key as keyof Shape]) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

const attributesOf = (shape: Shape): Record<string, string | number> => ({
  'data-look': shape.look,
  ...geometryOf(shape),
});

const createElement = (name: string): Element => document.createElementNS('http://www.w3.org/2000/svg', name);

/** A browser restyles a path whenever its `d` changes. That takes half as long if it only inherits its look from a group. */
function createPathGroup(look: string): Element {
  const group = createElement('g');
  group.setAttribute('data-look', look);
  group.append(createElement('path'));
  return group;
}

/** Writes only what differs from the old shape, if there is one. */
function paint(shape: Shape, old: Painted | undefined): Painted {
  if (shape.is === 'path') {
    const group = old?.element ?? createPathGroup(shape.look);
    group.firstElementChild!.setAttribute('d', shape.d);
    return { shape, element: group };
  }
  const element = old?.element ?? createElement(shape.is);
  const before = old ? attributesOf(old.shape) : {};
  const after = attributesOf(shape);
  for (const name in before) if (!(name in after)) element.removeAttribute(name);
  for (const name in after) if (after[name] !== before[name]) element.setAttribute(name, String(after[name]));
  if (shape.is === 'text' && element.textContent !== shape.text) element.textContent = shape.text;
  return { shape, element };
}

function putInOrder(svg: Element, painted: readonly Painted[]): void {
  let next = svg.firstElementChild;
  for (const { element } of painted) {
    // An element that is in the way moves when its turn comes, so that all the others needn't move past it.
    if (element === next || element === next?.nextElementSibling) next = element.nextElementSibling;
    else svg.insertBefore(element, next);
  }
}
