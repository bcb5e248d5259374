/** The home page's first figure before any script has run: the run at rest, and the controls that lie over it. */
import { xOf } from '../../core/frame/figure/axis.ts';
import type { Figure } from '../../core/frame/figure/figure.ts';
import { type FigureGeometry, planOf } from '../../core/frame/figure/plan.ts';
import { element, type Element, elementsOf, markupOf } from '../../core/frame/figure/svg.ts';
import { type HtmlContent, type Markup, markup, responsiveSvg } from '../html.ts';
import { heroEndMs, heroLesson, heroRooms, withoutAnswer } from '../pages/home/hero.ts';
import { excerptOf } from './runs.ts';

/** In seconds. At rest, the pause is too short to do harm; either press makes it longer than the timeout. */
const pause = { min: 1, rest: 5, long: 20, max: 21, step: 0.5 };
const shortTimeout = 4;

export function hero(): HtmlContent {
  const figure = excerptOf({ lesson: heroLesson, knobs: { silenceMs: pause.rest * 1000 }, toMs: heroEndMs });
  const { ahead, description } = withoutAnswer(figure);
  const drawings = responsiveSvg(heroRooms, description, (room) =>
    inLayers(elementsOf(figure, { ...room, ahead }, (_, look) => ({ 'data-look': look }))),
  );
  const offers = [
    offer(figure, 'ana', 'long-pause', pause.long, 'Freeze Ana for'),
    offer(figure, 'lock', 'short-timeout', shortTimeout, 'Cut the timeout to'),
  ];
  return [drawings, handle(figure), markup`<div class="offers">${offers}</div>`];
}

/** A slider whose thumb lies on the end of Ana's pause. */
function handle(figure: Figure): Markup {
  const { fromMs } = figure.lanes.flatMap(({ spans }) => spans).find(({ look }) => look === 'hatched')!;
  const style = placed(figure, (plan) => {
    const { y, height } = placeOf(plan, 'ana');
    const at = (seconds: number) => xOf(plan.axis, fromMs + seconds * 1000);
    return { left: at(pause.min), right: at(pause.max), top: y, bottom: y + height };
  });
  const range = markup`min="${pause.min}" max="${pause.max}" step="${pause.step}" value="${pause.rest}"`;
  const input = markup`<input type="range" id="pause" aria-label="Ana’s pause, in seconds" ${range} autocomplete="off">`;
  return markup`<div class="track" style="${style}">${input}</div>`;
}

/** A checkbox that is also toggled by a press anywhere on its lane. */
function offer(figure: Figure, lane: string, id: string, seconds: number, words: string): Markup {
  const style = placed(figure, (plan) => {
    const { y, height } = placeOf(plan, lane);
    const above = plan.isWide ? 8 : plan.nameSize + 6;
    return { left: 0, right: plan.axis.right, top: y - above, bottom: y + height + (plan.isWide ? 8 : 3) };
  });
  const input = markup`<input type="checkbox" class="unseen" id="${id}" value="${seconds}" autocomplete="off">`;
  return markup`<label class="chip" style="${style}">${input}${words} ${seconds} s</label>`;
}

const placeOf = ({ places }: FigureGeometry, id: string) => places.find(({ lane }) => lane.id === id)!;

type Edges = Record<'left' | 'right' | 'top' | 'bottom', number>;

/** @returns a custom property for each room, with the `inset` of a box that scales as the drawing does. */
function placed(figure: Figure, edgesIn: (plan: FigureGeometry) => Edges): string {
  const properties = Object.entries(heroRooms).map(([name, room]) => {
    const { left, right, top, bottom } = edgesIn(planOf(figure, room));
    const scaled = (length: number) => `${((100 * length) / room.width).toFixed(2)}cqw`;
    return `--${name}:${scaled(top)} ${scaled(room.width - right)} calc(100% - ${scaled(bottom)}) ${scaled(left)}`;
  });
  return properties.join(';');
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
