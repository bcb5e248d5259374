/** What the editor's keys do to indentation. */

type Field = Pick<HTMLTextAreaElement, 'value' | 'selectionStart' | 'selectionEnd'>;

/** Replaces a range. Without `selection`, the caret follows the new text. */
export interface CodeEdit {
  from: number;
  to: number;
  text: string;
  selection?: [start: number, end: number];
}

const level = '  ';

function lineBeforeCaret({ value, selectionStart }: Field): string {
  return value.slice(0, selectionStart).split('\n').at(-1)!;
}

export function newLine(field: Field): CodeEdit {
  const line = lineBeforeCaret(field);
  const text = `\n${/^[ \t]*/.exec(line)![0]}${line.endsWith('{') ? level : ''}`;
  return { from: field.selectionStart, to: field.selectionEnd, text };
}

/** A brace that begins a line goes one level out, unless the line is already further out than the block above it. */
export function closeBrace(field: Field): CodeEdit | undefined {
  const line = lineBeforeCaret(field);
  const above = field.value.slice(0, field.selectionStart).trimEnd().length;
  const isAtBlockLevel =
    newLine({ value: field.value, selectionStart: above, selectionEnd: above }).text === `\n${line}`;
  if (!isAtBlockLevel || !line.endsWith(level)) return undefined;
  return { from: field.selectionStart - level.length, to: field.selectionEnd, text: '}' };
}

export function indent(field: Field): CodeEdit {
  const { selectionStart: from, selectionEnd: to } = field;
  return from === to ? { from, to, text: level } : changeLines(field, (lines) => lines.replace(/^(?=.)/gm, level));
}

export function outdent(field: Field): CodeEdit {
  return changeLines(field, (lines) => lines.replace(/^( {1,2}|\t)/gm, ''));
}

function changeLines(field: Field, change: (lines: string) => string): CodeEdit {
  const { value, selectionStart, selectionEnd } = field;
  const from = selectionStart - lineBeforeCaret(field).length;
  // A selection that ends at the start of a line doesn't include that line.
  const to = `${value}\n`.indexOf('\n', Math.max(selectionStart, selectionEnd - 1));
  const text = change(value.slice(from, to));
  const end = Math.max(from, selectionEnd + text.length - (to - from));
  return { from, to, text, selection: [selectionStart === selectionEnd ? end : from, end] };
}
