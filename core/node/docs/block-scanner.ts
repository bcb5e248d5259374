import type { StateBlock, Token } from 'markdown-it';

export interface Block extends Pick<Token, 'info' | 'content' | 'markup'> {
  type: 'fence' | 'code_block' | 'blockquote_open';
  /** Its lines, from 0 and without `to`. */
  from: number;
  to: number;
  /** As it is in the page, with the marks of lists and quotations. */
  firstLine: string;
}

export type BlockVisitor = (block: Block) => void;

/** @returns a function that visits the code blocks and quotations of a page, in the order in which they begin. */
export function blockScanner(
  parser: StateBlock['md'],
): (page: string, visit: BlockVisitor, env?: StateBlock['env']) => void {
  parser.core.ruler.enableOnly(['block']);
  return (page, visit, env = {}) => {
    const lines = page.split('\n');
    for (const { type, map, info, content, markup } of parser.parse(`${page}\n`, env)) {
      if (type !== 'fence' && type !== 'code_block' && type !== 'blockquote_open') continue;
      const [from, to] = map!;
      visit({ type, from, to, firstLine: lines[from]!, info, content, markup });
    }
  };
}
