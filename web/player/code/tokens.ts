import type { CodeLine } from '../../../core/pictures/stage/stage.ts';

interface Token {
  text: string;
  kind: string | undefined;
  isChanged: boolean;
}

const keywords =
  'and|as|async|await|break|catch|const|continue|def|elif|else|except|finally|for|function|if|in|let|not|or|raise|return|throw|try|while|with';
const token = new RegExp(
  String.raw`(?<comment>(?<=^| )(?:#|//) .*)|'[^']*'|"[^"]*"|(?<keyword>(?<!\.)\b(?:${keywords})\b)|(?<call>\w+(?=\())|\w+|[^]`,
  'g',
);

/** A line that has changed by more than this share reads better as a new one. */
const largestEdit = 0.8;

export function isEdited({ text, changed }: CodeLine): boolean {
  return changed !== undefined && changed[1] - changed[0] < text.trim().length * largestEdit;
}

/** Splits a line wherever its look changes. */
export function tokensOf(line: CodeLine): Token[] {
  const [from, to] = isEdited(line) ? line.changed! : [0, 0];
  const tokens: Token[] = [];
  for (const { 0: text, index, groups = {} } of line.text.matchAll(token)) {
    const kind = Object.keys(groups).find((name) => groups[name]);
    const isChanged = index < to && index + text.length > from;
    const last = tokens.at(-1);
    if (last && last.kind === kind && last.isChanged === isChanged) last.text += text;
    else tokens.push({ text, kind, isChanged });
  }
  return tokens;
}
