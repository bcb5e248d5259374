/** Reads what follows a fence's opening mark, where each docs tool allows decorations of its own. */

export interface OpeningLine {
  /** In lower case. Empty if the fence has none. */
  language: string;
  /** The other words and classes, in lower case. Titles, line numbers and the values of attributes are left out. */
  words: string[];
  /** The line without its titles and quoted values, which may say anything. */
  unquoted: string;
}

/** A quoted value, or the title of a VitePress tab. */
const title = /"[^"]*"|'[^']*'|\[(?:[^[\]]|\[[^[\]]*\])*\]/g;

/** Understands `js:line-numbers=2`, `js{1,3}`, `js-vue`, `js [Tab]`, `js title="a"`, `{ .js #id }`, `language-js` and `JS`. */
export function readOpeningLine(info: string): OpeningLine {
  const unquoted = info.replace(title, (found) => (found.startsWith('[') ? ' ' : '""'));
  const [language = '', ...words] = unquoted
    .toLowerCase()
    .replace(/=[^\s{}]*/g, ' ')
    .split(/[\s,:{}]+/)
    .filter((word) => !/^(?:#.*|[\d-]*|(?:no-)?line-numbers)$/.test(word))
    .map((word) => word.replace(/^\.?(?:lang(?:uage)?-)?|-vue$/g, ''));
  return { language, words, unquoted };
}
