import type { StaticView } from '../../core/node/views/index.ts';
import { make } from '../../core/stepper/make.ts';
import { addStepper, nodeOf } from '../../core/stepper/stepper.ts';
import type { Stop } from '../../lessons/kit/element/lesson-figures.ts';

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
  const box = make('figure', { className: 'frame', ariaLabel: title, tabIndex: -1 }, make('figcaption', {}, caption));
  container.replaceChildren(box);
  addStepper(box, {
    count: stops.length,
    initial,
    stepAt: (at) => ({
      text: (at === initial ? words : null) ?? stops[at]!.text,
      position: `${stops[at]!.time} · ${at + 1} of ${stops.length}`,
      picture: [draw(at, 'wide'), draw(at, 'narrow')].map(nodeOf),
    }),
    keyTarget: box,
    link: href === null ? '' : make('a', { href, target: '_top' }, 'Open the lesson'),
    onShow: (at, text) => onRest({ atMs: stops[at]!.atMs, text }),
  });
  return () => box.remove();
}
