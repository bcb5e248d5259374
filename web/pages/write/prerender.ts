import { render } from 'svelte/server';
import { svgContent, escaped } from '../../../core/frame/figure/svg.ts';
import { exampleTexts } from '../../../lessons/extras/example-texts.ts';
import { type TextAnswer, answerText } from './answer.ts';
import WritePage from './WritePage.svelte';

/** The size of the figure in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 614, height: 716 }, small: { width: 328, height: 270 } };

/** @returns the page as it opens, with the first example, as HTML; and its answer as data. */
export function firstParts(): { first: string; answer: string } {
  const { text } = exampleTexts[0]!;
  const { answer: first, more } = answerText(text);
  const answer = Object.assign({}, first, ...more) as TextAnswer;
  const figure = answer.figure!;
  const said = escaped(figure.told.map((entry) => entry.text).join(' '));
  const still = Object.entries(rooms).map(([name, room]) => {
    const box = `viewBox="0 0 ${room.width} ${room.height}"`;
    return `<svg class="${name}" ${box} role="img" aria-label="${said}">${svgContent(figure, room)}</svg>`;
  });
  const { body } = render(WritePage, { props: { opened: text, first: answer, still: still.join('') } });
  return { first: body, answer: JSON.stringify(answer).replaceAll('<', '\\u003c') };
}
