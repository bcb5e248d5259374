/** One line of code as HTML, for a component and for a page that is built ahead. Its styles are in `code-text.css`. */
import { commentPattern, hangOf, phrasesOf, stringPattern } from '../../../core/pictures/stage/phrases.ts';
import type { CodeLine } from '../../../core/pictures/stage/stage.ts';
import { escaped } from '../../../core/text/escaped.ts';

const keywords =
  'and|as|async|await|break|catch|const|continue|def|elif|else|except|export|finally|for|function|if|in|let|new|not|of|or|raise|return|throw|try|while|with';
const token = new RegExp(
  String.raw`(?<comment>${commentPattern})|${stringPattern}|(?<keyword>(?<!\.)\b(?:${keywords})\b)|(?<call>\w+(?=\())|\w+|[^]`,
  'g',
);
const kinds = ['comment', 'keyword', 'call'];

/** A line that has changed by more than this share reads better as a new one. */
const largestEdit = 0.8;

export function isEdited({ text, changed }: CodeLine): boolean {
  return changed !== undefined && changed[1] - changed[0] < text.trim().length * largestEdit;
}

interface LineHtml {
  /** The content of an element of the class `code-text`. The other fields are its `--indent`, `--hang` and `data-marker`. */
  html: string;
  indent: number;
  hang: number;
  /** Only for a line that is all comment. */
  marker: string | undefined;
}

export function lineHtml(line: CodeLine): LineHtml {
  const { text } = line;
  const phrases = phrasesOf(text);
  const looks = looksOf(line);
  const parts = phrases.map(({ from, to, marker }, at) => {
    const html = styled(text, looks, from, to);
    if (at === 0) return html;
    const gap = styled(text, looks, phrases[at - 1]!.to, from);
    return `${gap}<span class="phrase"${marker ? ` data-marker="${marker}"` : ''}>${html}</span>`;
  });
  const marker = phrases[0]?.marker;
  return {
    html: `<code>${parts.join('')}${text.slice(phrases.at(-1)?.to)}</code>`,
    indent: Math.max(0, text.search(/\S/)),
    hang: marker ? marker.length + 1 : hangOf(text),
    marker,
  };
}

/** @returns the classes of each character. */
function looksOf(line: CodeLine): string[] {
  const [from, to] = isEdited(line) ? line.changed! : [0, 0];
  return [...line.text.matchAll(token)].flatMap(({ 0: { length }, index, groups }) => {
    const kind = kinds.find((name) => groups![name]) ?? '';
    return Array.from({ length }, (_, at) => (from <= index + at && index + at < to ? `${kind} changed`.trim() : kind));
  });
}

function styled(text: string, looks: readonly string[], from: number, to: number): string {
  let html = '';
  for (let start = from, end = from + 1; end <= to; end++) {
    if (end < to && looks[end] === looks[start]) continue;
    const part = escaped(text.slice(start, end));
    html += looks[start] ? `<span class="${looks[start]}">${part}</span>` : part;
    start = end;
  }
  return html;
}
