import { escaped } from '../../text/escaped.ts';
import { printable } from '../../text/printable.ts';
import { geometryOf, type Shape } from './shape.ts';

/** A markup node in hast format, which page-building tools accept as is. */
export interface Element {
  type: 'element';
  tagName: string;
  properties: Properties;
  children: (Element | { type: 'text'; value: string })[];
}
type Properties = Readonly<Record<string, string | number>>;

export function elementOf(shape: Shape, paint: (is: string, look: string) => Properties): Element {
  const properties = { ...paint(shape.is, shape.look), ...geometryOf(shape) };
  return shape.is === 'text' ? element('text', properties, shape.text) : element(shape.is, properties);
}

export function element(tagName: string, properties: Properties, ...children: (Element | string)[]): Element {
  const nodes = children.map((child) =>
    typeof child === 'string' ? { type: 'text' as const, value: printable(child) } : child,
  );
  return { type: 'element', tagName, properties, children: nodes };
}

export function markupOf({ tagName, properties, children }: Element): string {
  const attributes = Object.entries(properties).map(([name, value]) => ` ${name}="${escaped(String(value))}"`);
  const inside = children.map((child) => (child.type === 'text' ? escaped(child.value) : markupOf(child)));
  const isEmpty = tagName === 'rect' || tagName === 'path';
  return `<${tagName}${attributes.join('')}${isEmpty ? '/>' : `>${inside.join('')}</${tagName}>`}`;
}
