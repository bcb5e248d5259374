import type { Element as Drawing } from '../../core/frame/figure/svg.ts';
import type { StaticView } from '../../core/node/views/index.ts';
import type { Stop } from '../../lessons/kit/element/lesson-figures.ts';
import { make } from './figure.ts';

interface Extras {
  caption: string;
  /** Replaces the sentence of the step that is shown first. */
  words: string | null;
  href: string | null;
}

/** Renders a view with Back and Next. It draws each step on demand, so none is skipped. @returns a function that removes it. */
export function showView(
  container: HTMLElement,
  { title, stops, initial, draw }: StaticView,
  { caption, words, href }: Extras,
  onRest: (stop: Stop) => void,
): () => void {
  let at = initial;
  const picture = make('div', {});
  const sentence = make('p', { ariaLive: 'polite' });
  const position = make('span', {});
  const back = make('button', { type: 'button', onclick: () => go(at - 1) }, 'Back');
  const next = make('button', { type: 'button', onclick: () => go((at + 1) % stops.length) }, 'Next');
  const link = href === null ? '' : make('a', { href, target: '_top' }, 'Open the lesson');
  const controls = make('div', { className: 'ways' }, back, next, position, link);
  const footer = make('div', { className: 'steps', hidden: stops.length === 1 }, controls, sentence);
  const box = make('figure', { className: 'frame', ariaLabel: title, tabIndex: -1 }, picture, footer);
  box.append(make('figcaption', {}, caption));

  function show(): void {
    const { atMs, time, text } = stops[at]!;
    picture.replaceChildren(nodeOf(draw(at, 'wide')), nodeOf(draw(at, 'narrow')));
    sentence.textContent = at === initial ? (words ?? text) : text;
    position.textContent = `${time} · ${at + 1} of ${stops.length}`;
    back.ariaDisabled = String(at === 0);
    footer.classList.toggle('tall', picture.offsetHeight + footer.offsetHeight > innerHeight);
    onRest({ atMs, text: sentence.textContent });
  }

  function go(to: number): void {
    if (!stops[to]) return;
    at = to;
    show();
    for (const mark of picture.querySelectorAll<SVGElement>('div:has(+ .tall) [data-current]'))
      if (mark.ownerSVGElement!.clientWidth > 0) mark.scrollIntoView({ block: 'nearest' });
  }

  box.addEventListener('keydown', (event) => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: stops.length - 1 }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    go(to);
  });
  container.replaceChildren(box);
  show();
  return () => box.remove();
}

/** Sets styles through the CSSOM, which `default-src 'self'` allows. */
function nodeOf({ tagName, properties, children }: Drawing): SVGElement {
  const shape = document.createElementNS('http://www.w3.org/2000/svg', tagName);
  for (const [name, value] of Object.entries(properties)) {
    if (name === 'style') shape.style.cssText = String(value);
    else shape.setAttribute(name, String(value));
  }
  shape.append(...children.map((child) => (child.type === 'text' ? child.value : nodeOf(child))));
  return shape;
}
