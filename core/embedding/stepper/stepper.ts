/** Back and Next for a figure in somebody else's page. Fences (main.ts) and the element (web/embed/fenced.ts) both use it. */
import type { Element as Drawing } from '../../pictures/shapes/svg.ts';
import { make } from './make.ts';

interface StepperOptions {
  count: number;
  initial: number;
  stepAt: (index: number) => { text: string; position: string; picture: (Node | string)[] };
  /** Where the stepper listens for keys. By default, on its buttons. */
  keyTarget?: GlobalEventHandlers | undefined;
  /** The height above the picture that should fit in the window with it, in pixels. */
  headroom?: number;
  /** Shown at the end of the row of buttons. */
  link?: Node | string;
  onShow?: (index: number, text: string) => void;
}

/** The controls of a tall figure stick to the window. Two margins that cancel out keep them off the top of the drawing. */
export const stepperStyles = `
.steps p{margin:8px 0;min-height:2lh}
.steps span{margin-inline-start:8px;font-variant-numeric:tabular-nums}
@media screen{
div:has(+.tall){margin-bottom:-160px}
.tall{position:sticky;bottom:0;margin-top:160px;display:flow-root}
.tall p{min-height:3lh}}`;

/** Puts the picture and its controls at the start of `parent`, which must be in the document, so that they can be measured. */
export function addStepper(parent: ParentNode, options: StepperOptions): void {
  const { count, initial, stepAt, keyTarget, headroom = 0, link = '', onShow } = options;
  let at = initial;
  const picture = make('div', {});
  const sentence = make('p', { ariaLive: 'polite' });
  const position = make('span', {});
  const back = make('button', { type: 'button', onclick: () => go(at - 1) }, 'Back');
  const next = make('button', { type: 'button', onclick: () => go((at + 1) % count) });
  const bar = make('div', { className: 'ways', role: 'group', ariaLabel: 'Steps' }, back, next, position, link);
  const footer = make('div', { className: 'steps' }, bar, sentence);

  function show(): void {
    const step = stepAt(at);
    picture.replaceChildren(...step.picture);
    sentence.textContent = step.text;
    position.textContent = step.position;
    const isLast = at === count - 1;
    next.textContent = isLast ? 'Replay' : 'Next';
    // The manual tells other sites' tests to find this button by the word “next”.
    next.ariaLabel = isLast ? 'Replay: the first step is next' : null;
    back.ariaDisabled = String(at === 0);
    measure();
    onShow?.(at, step.text);
  }

  function measure(): void {
    footer.classList.toggle('tall', headroom + picture.offsetHeight + footer.offsetHeight > innerHeight * 0.9);
  }

  function go(to: number): void {
    if (to < 0 || to >= count) return;
    at = to;
    show();
    if (footer.classList.contains('tall')) revealCurrent(picture, footer.offsetHeight);
  }

  (keyTarget ?? bar).onkeydown = (event) => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: count - 1 }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    go(to);
  };
  parent.prepend(picture);
  if (count > 1) picture.after(footer);
  // A figure in a hidden tab has no height yet. Changing the layout inside the observer could raise an error in the page.
  new ResizeObserver(() => requestAnimationFrame(measure)).observe(picture);
  show();
}

/** Of a step's two drawings, the one that doesn't fit the column has no width. */
function revealCurrent(picture: HTMLElement, footerHeight: number): void {
  picture.querySelectorAll<SVGElement>('[data-current]').forEach((mark) => {
    if (mark.ownerSVGElement!.clientWidth === 0) return;
    mark.style.scrollMarginBlock = `160px ${footerHeight + 80}px`;
    mark.scrollIntoView({ block: 'nearest' });
  });
}

/** Creates nothing but shapes, whoever wrote the drawing. Sets styles through the CSSOM, which `default-src 'self'` allows. */
export function nodeOf(node: Drawing['children'][number]): SVGElement | string {
  if (node.type === 'text') return node.value;
  if (!/^(svg|g|rect|path|text|title|desc)$/.test(node.tagName)) return '';
  const shape = document.createElementNS('http://www.w3.org/2000/svg', node.tagName);
  for (const [name, value] of Object.entries(node.properties)) {
    if (name === 'style') shape.style.cssText = String(value);
    else if (!/^on/i.test(name)) shape.setAttribute(name, String(value));
  }
  shape.append(...node.children.map(nodeOf));
  return shape;
}
