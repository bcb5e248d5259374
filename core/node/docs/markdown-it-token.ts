/** The fields of markdown-it's tokens that are used here. This package's types don't depend on it. */
export interface MarkdownItToken {
  type: string;
  level: number;
  nesting: number;
  attrs: [string, unknown][] | null;
  children: MarkdownItToken[] | null;
  info: string;
  content: string;
  map: [number, number] | null;
  /** The file after `<<<`, in VitePress 1 and in VitePress 2. */
  src?: [file: string, region: string];
  meta?: { src?: string } | null;
}

/** @returns a fence's opening line, with the `{ .name }` that markdown-it-attrs has taken from it. */
export function infoOf({ info, attrs }: MarkdownItToken): string {
  const attributes = (attrs ?? []).map(([name, value]) =>
    name === 'class' ? String(value) : value === '' ? name : `${name}=""`,
  );
  // VitePress adds this word to the first fence of a code group.
  return [info.replace(/ active$/, ''), ...attributes.filter((each) => each !== 'id=""')].join(' ');
}

/** @returns the opening tokens of the lists, quotations and containers that a token is in, the innermost first. */
export function enclosing(tokens: readonly MarkdownItToken[], at: number): MarkdownItToken[] {
  const found: MarkdownItToken[] = [];
  for (let { level } = tokens[at]!; level > 0 && --at >= 0;)
    if (tokens[at]!.nesting === 1 && tokens[at]!.level < level) {
      found.push(tokens[at]!);
      ({ level } = tokens[at]!);
    }
  return found;
}

/** @returns the index of the token after a fence and the quotation under it, which may be its written verdict. */
export function afterQuotation(tokens: readonly MarkdownItToken[], fenceAt: number): number {
  const { level } = tokens[fenceAt]!;
  const belongs = (token: MarkdownItToken): boolean =>
    token.level > level || (token.level === level && token.type.startsWith('blockquote_'));
  let next = fenceAt + 1;
  while (tokens[next] && belongs(tokens[next]!)) next++;
  return next;
}
