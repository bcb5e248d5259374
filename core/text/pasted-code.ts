/** Code as it arrives from a chat, a page or a script: in a Markdown fence, or under a shebang. */

const fenceMark = /^[ \t]*(?:`{3,}|~{3,})(?:[ \t]*[\w{][^`*\n]*|[ \t]*)$/;

/** @returns the lines, counted from 1, that open or close a fence. */
export function fenceLines(code: string): number[] {
  return code.split('\n').flatMap((text, index) => (fenceMark.test(text) ? index + 1 : []));
}

/** Blanks a shebang and the marks of a fence. All else stays code, so lines that are added under the fence still run. */
export function unwrapCode(code: string): string {
  // Further down, tildes may be the text of a template literal.
  const mark = code.trimStart().startsWith('~~~') ? '~' : '`';
  return code
    .split('\n')
    .map((text) => (fenceMark.test(text) && text.trimStart().startsWith(mark) ? '' : text))
    .join('\n')
    .replace(/^(\s*)#!.*/, '$1');
}
