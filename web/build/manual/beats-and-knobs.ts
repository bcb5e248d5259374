import { escaped } from '../../../core/frame/figure/svg.ts';
import { lessons } from '../../../lessons/index.ts';
import type { Knob } from '../../../lessons/kit/knobs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { lessonFigures } from '../figures.ts';
import { makeStory } from '../stories.ts';
import { scrolling } from './manual-html.ts';

/** @returns what `beat`, `knobs` and `variant` of a figure can be, for every lesson. @param root the repository. */
export function beatsAndKnobs(root: string): string {
  return lessons.map((lesson) => tablesOf(root, lesson)).join('\n');
}

function tablesOf(root: string, lesson: Lesson): string {
  const { id, title, variants } = lesson;
  const { beats, told } = lessonFigures(lesson, makeStory(root, lesson));
  const knobs = Object.entries<Knob>(lesson.knobs).filter(([, { isIdle }]) => !isIdle);
  return [
    `<details id="lesson-${id}"><summary>${code(id)} · ${escaped(title)}</summary>`,
    table(
      ['beat', 'shows'],
      beats.map(({ beat, text }) => [code(beat!), `<a href="./${id}.html#${beat}">${escaped(text)}</a>`]),
    ),
    table(
      ['knob', 'sets', 'default', 'takes'],
      knobs.map(([name, knob]) => [code(name), escaped(knob.label), code(told.knobs[name]!), rangeOf(knob)]),
    ),
    table(
      ['variant', 'runs'],
      variants.map((variant) => [code(variant.id), escaped(variant.title)]),
    ),
    '</details>',
  ].join('');
}

function rangeOf({ min, max, unit, choices }: Knob): string {
  if (choices) return choices.map((choice, at) => `${code(min + at)} ${escaped(choice)}`).join(', ');
  return escaped(`${min} to ${max} ${unit}`.trim());
}

function table(heads: string[], rows: string[][]): string {
  const row = (cells: string[], tag: string) => `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`;
  const body = rows.map((cells) => row(cells, 'td')).join('');
  return scrolling(`<table><thead>${row(heads, 'th')}</thead><tbody>${body}</tbody></table>`);
}

function code(text: string | number): string {
  return `<code>${escaped(String(text))}</code>`;
}
