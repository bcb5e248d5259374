/** An outline as HTML. */
import { gradeMarks } from '../../../lessons/kit/story/grade-marks.ts';
import { type HtmlContent, type Markup, markup, toHtml, trusted } from '../../html.ts';
import { codeLines } from '../code-lines.ts';
import type { OutlineBlock, OutlineText, StillBlock } from './blocks.ts';

type DrawStill = (block: StillBlock) => Markup;

export function articleHtml(blocks: readonly OutlineBlock[], draw: DrawStill): string {
  // A term can be explained in several beats, and each popover needs its own id.
  return toHtml(blocks.map((block) => blockHtml(block, draw))).replace(
    /popovertarget="[\w-]+"(.*?) id="[\w-]+"/gs,
    (_, between: string, at: number) => `popovertarget="term-${at}"${between} id="term-${at}"`,
  );
}

function blockHtml(block: OutlineBlock, draw: DrawStill): HtmlContent {
  switch (block.is) {
    case 'chapter':
      return markup`<h2>${block.text}</h2>`;
    case 'paragraph':
      return markup`<p>${textHtml(block)}</p>`;
    case 'code':
      return markup`<pre>${codeLines(block.lines, block.isDiff)}</pre>`;
    case 'still':
      return figureHtml(block, draw);
    case 'table':
      return tableHtml(block.head, block.rows);
    case 'folded':
      return markup`<details${block.isAnswer && markup` class="answer"`}>
        <summary>${block.summary}</summary>${block.blocks.map((inner) => blockHtml(inner, draw))}
      </details>`;
  }
}

function textHtml({ label, text, html = '' }: OutlineText): Markup {
  return markup`${label && markup`<b>${label}</b> `}${text && `${text} `}${trusted(html)}`;
}

const gradeAttribute = ({ grade }: OutlineText): HtmlContent => grade && markup` data-mark="${gradeMarks[grade]}"`;

function figureHtml(block: StillBlock, draw: DrawStill): Markup {
  const { title } = block;
  const caption = title && markup`<figcaption${gradeAttribute(title)}>${textHtml(title)}</figcaption>`;
  return markup`<figure>${caption}${draw(block)}</figure>`;
}

/** On a phone the cells stand below each other, and each names its column. */
function tableHtml(head: readonly string[], rows: readonly OutlineText[][]): Markup {
  const cellHtml = (cell: OutlineText, column: number): Markup =>
    column === 0
      ? markup`<th scope="row"${gradeAttribute(cell)}>${textHtml(cell)}</th>`
      : markup`<td data-column="${head[column]}"${gradeAttribute(cell)}>${textHtml(cell)}</td>`;
  return markup`<table>
    <thead><tr>${head.map((name) => markup`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => markup`<tr>${row.map(cellHtml)}</tr>`)}</tbody>
  </table>`;
}
