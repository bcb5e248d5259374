import { render } from 'svelte/server';
import { svgContent } from '../../../core/pictures/timeline/timeline-svg.ts';
import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
import { embeddedJson, type PageParts, responsiveSvg, toHtml, trusted } from '../../html.ts';
import { answerText } from './answer.ts';
import type { TextAnswer } from './first-answer.ts';
import WritePage from './WritePage.svelte';

/** The size of the figure in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 614, height: 666 }, small: { width: 328, height: 270 } };

/** The page with the first example, and that example's answer. */
export function prerender(): PageParts {
  const { text } = exampleTexts[0]!;
  const { answer: first, more } = answerText(text);
  // The controls need scripts anyway, so their data stays out of the page.
  const answer = Object.assign({}, first, ...[...more].filter((part) => !part.controls)) as TextAnswer;
  const figure = answer.figure!;
  const label = figure.told.map((entry) => entry.text).join(' ');
  const still = toHtml(responsiveSvg(rooms, label, (room) => svgContent(figure, room)));
  const { body } = render(WritePage, { props: { opened: text, first: answer, still } });
  return { first: trusted(body), answer: embeddedJson(answer) };
}
