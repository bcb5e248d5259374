/**
 * Runs markdown-it's block rules in little memory. By itself, it keeps several tokens for each block and five or more numbers for
 * each line on the heap, which takes gigabytes for the largest page that we accept.
 */
import MarkdownIt, { type StateBlock, type Token } from 'markdown-it';
import { countLineBreaks } from '../../text/line-breaks.ts';

export interface Block extends Pick<Token, 'info' | 'content' | 'markup'> {
  type: 'fence' | 'code_block' | 'blockquote';
  /** Its lines, from 0 and without `to`. */
  from: number;
  to: number;
  /** As it is in the page, with the marks of lists and quotations. */
  firstLine: string;
}

export type BlockVisitor = (block: Block) => void;

type Parser = StateBlock['md'];

const linesPerBatch = 4096;

/** Measures a line's indentation from the offset `start`. @param column that of `start`, which decides the width of a tab. */
function startLineAt(state: StateBlock, line: number, start: number, column: number): void {
  const end = state.skipSpaces(start);
  let width = 0;
  for (let at = start; at < end; at++) width += state.src[at] === '\t' ? 4 - ((column + width) % 4) : 1;
  state.bMarks[line] = start;
  state.tShift[line] = end - start;
  state.sCount[line] = width;
}

/** Keeps its line tables in typed arrays, and only the latest token. */
class ScanState extends new MarkdownIt().block.State {
  readonly #visit: BlockVisitor;

  /** @param source ends with a line break. */
  constructor(source: string, parser: Parser, env: StateBlock['env'], visit: BlockVisitor) {
    super('', parser, env, []);
    this.#visit = visit;
    this.src = source;
    this.lineMax = countLineBreaks(source);
    for (const table of ['bMarks', 'eMarks', 'tShift', 'sCount', 'bsCount'] as const)
      this[table] = new Int32Array(this.lineMax + 1) as unknown as number[];
    let start = 0;
    for (let line = 0; line <= this.lineMax; line++) {
      startLineAt(this, line, start, 0);
      this.eMarks[line] = line < this.lineMax ? source.indexOf('\n', start) : start;
      start = this.eMarks[line]! + 1;
    }
  }

  override push(...args: Parameters<StateBlock['push']>): Token {
    this.flush();
    return super.push(...args);
  }

  /** A rule fills in its token after pushing it, so each is visited only when the next one comes. */
  flush(): void {
    this.env['references'] = undefined;
    const token = this.tokens.pop();
    if (!token) return;
    const { type, map, info, content, markup } = token;
    if (type !== 'fence' && type !== 'code_block' && type !== 'blockquote') return;
    const [from, to] = map!;
    const firstLine = this.src.slice(from === 0 ? 0 : this.eMarks[from - 1]! + 1, this.eMarks[from]);
    this.#visit({ type, from, to, firstLine, info, content, markup });
  }

  override getLines(begin: number, end: number, indent: number, keepsLastBreak: boolean): string {
    let text = '';
    for (let from = begin; from < end; from += linesPerBatch) {
      const to = Math.min(end, from + linesPerBatch);
      text += super.getLines(from, to, indent, to < end || keepsLastBreak);
    }
    return text;
  }
}

function hasQuoteMark({ src, bMarks, tShift, sCount, blkIndent }: StateBlock, line: number): boolean {
  return src[bMarks[line]! + tShift[line]!] === '>' && sCount[line]! >= 0 && sCount[line]! < blkIndent + 4;
}

const isQuoted = (state: StateBlock, line: number): boolean =>
  hasQuoteMark(state, line) && state.sCount[line]! >= state.blkIndent;

/** A line without a mark may continue a quotation, unless it follows an empty one or begins another block. */
function quoteEnd(state: StateBlock, start: number, end: number): number {
  const terminators = state.md.block.ruler.getRules('blockquote');
  let followsEmpty = false;
  let line = start;
  for (; line < end && !state.isEmpty(line); line++) {
    if (isQuoted(state, line))
      followsEmpty = state.skipSpaces(state.bMarks[line]! + state.tShift[line]! + 1) >= state.eMarks[line]!;
    else if (followsEmpty || terminators.some((rule) => rule(state, line, end, true))) break;
  }
  return line;
}

/** One column of space belongs to the mark, even if that is only a part of a tab. */
function skipQuoteMark(state: StateBlock, line: number): void {
  const start = state.bMarks[line]! + state.tShift[line]! + 1;
  const markWidth = state.sCount[line]! + 1;
  const column = state.bsCount[line]! + markWidth;
  const next = state.src[start];
  const space = next === ' ' || next === '\t' ? 1 : 0;
  const isPartOfTab = next === '\t' && column % 4 !== 3;
  startLineAt(state, line, isPartOfTab ? start : start + space, column + space);
  state.bsCount[line] = markWidth + space;
}

/** @returns a function that restores these lines. Those that an outer quotation has marked as continuations won't change. */
function saveLines({ bMarks, tShift, sCount, bsCount }: StateBlock, start: number, end: number): () => void {
  const tables = [bMarks, tShift, sCount, bsCount];
  let count = 0;
  for (let line = start; line < end; line++) if (sCount[line]! >= 0) count++;
  const saved = new Int32Array(count * (1 + tables.length));
  let size = 0;
  for (let line = start; line < end; line++) {
    if (sCount[line]! < 0) continue;
    saved[size++] = line;
    for (const table of tables) saved[size++] = table[line]!;
  }
  return () => {
    for (let at = 0; at < size;) {
      const line = saved[at++]!;
      for (const table of tables) table[line] = saved[at++]!;
    }
  };
}

/** Source: markdown-it's rule of this name, which saves each line on the heap, once for each level of nesting. */
function blockquote(state: StateBlock, start: number, limit: number, isProbe: boolean): boolean {
  if (!hasQuoteMark(state, start)) return false;
  if (isProbe) return true;
  const { blkIndent, lineMax, parentType } = state;
  state.parentType = 'blockquote';
  const end = quoteEnd(state, start, limit);
  const restoreLines = saveLines(state, start, end);
  for (let line = start; line < end; line++) {
    if (isQuoted(state, line)) skipQuoteMark(state, line);
    else state.sCount[line] = -1;
  }
  state.blkIndent = 0;
  if (end < limit && !state.isEmpty(end)) state.lineMax = end;
  state.level++;
  state.md.block.tokenize(state, start, end);
  state.push('blockquote', '', -1).map = [start, state.line];
  restoreLines();
  Object.assign(state, { blkIndent, lineMax, parentType });
  return true;
}

/** Takes over a parser. @returns a function that visits the code blocks and quotations of a page, each when it ends. */
export function blockScanner(parser: Parser): (page: string, visit: BlockVisitor, env?: StateBlock['env']) => void {
  parser.block.ruler.at('blockquote', blockquote, { alt: ['paragraph', 'reference', 'blockquote', 'list'] });
  return (page, visit, env = {}) => {
    const state = new ScanState(`${page}\n`, parser, env, visit);
    parser.block.tokenize(state, 0, state.lineMax);
    state.flush();
  };
}
