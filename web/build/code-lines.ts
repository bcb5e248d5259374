/** Code in a page that is built ahead. It wraps as a figure's listing does. */
import { type Markup, markup, trusted } from '../html.ts';
import { lineHtml } from '../player/code/line-html.ts';

const tags: Partial<Record<string, string>> = { '+': 'ins', '-': 'del' };

/**
 * @param isDiff each line begins with its sign, or a space, and another space.
 * @returns the content of a `<pre>`.
 */
export function codeLines(lines: readonly string[], isDiff = false): Markup[] {
  return lines.map((line) => {
    const [sign, text] = isDiff ? [line.slice(0, 2), line.slice(2)] : ['', line];
    const { html, indent, hang, marker } = lineHtml({ text: `${text}\n` });
    const tag = tags[sign.trim()] ?? 'span';
    const style = `--indent:${sign.length + indent};--hang:${hang}`;
    return markup`<${tag} class="code-text" style="${style}"${marker && markup` data-marker="${marker}"`}>${sign}${trusted(html)}</${tag}>`;
  });
}
