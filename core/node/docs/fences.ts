/** The sentences between ```` ```zootrope ```` and ```` ``` ```` of a Markdown page. */
export interface Fence {
  /** Where its text begins in the page, from 1. */
  line: number;
  text: string;
  /** The line that closes it. */
  lastLine: number;
  /** The text before its opening mark: the list or quotation that it is in. */
  before: string;
}

interface OpenFence extends Pick<Fence, 'line' | 'before'> {
  mark: string;
  lines: string[];
}

const opening = /^((?:[ \t>]|[-*+] |\d+[.)] )*)(`{3,}|~{3,})[ \t]*([^\s`]*)[^`]*$/;

/** @returns the fences of a page that are named `zootrope`, except those inside another fence or an HTML comment. */
export function fencesIn(page: string): Fence[] {
  const found: OpenFence[] = [];
  let open: OpenFence | undefined;
  let isComment = false;
  for (const [at, line] of page.split(/\r?\n/).entries()) {
    if (open) {
      const [, mark = ''] = /^[ \t>]*(`{3,}|~{3,})[ \t]*$/.exec(line) ?? [];
      if (mark.startsWith(open.mark)) open = undefined;
      else open.lines.push(withoutIndent(line, open.before));
      continue;
    }
    if (/^\s*<!--/.test(line)) isComment = true;
    const [, before = '', mark, name] = isComment ? [] : (opening.exec(line) ?? []);
    if (line.includes('-->')) isComment = false;
    if (mark === undefined) continue;
    open = { mark, before, line: at + 2, lines: [] };
    if (name === 'zootrope') found.push(open);
  }
  return found.map(({ line, lines, before }) => {
    return { line, text: lines.join('\n').trimEnd(), lastLine: line + lines.length, before };
  });
}

function withoutIndent(line: string, before: string): string {
  let at = 0;
  while (at < before.length && /[ \t>]/.test(line[at] ?? '')) at++;
  return line.slice(at);
}
