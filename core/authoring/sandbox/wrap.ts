import type { Node } from 'acorn';

/** Text to put before and after a range of the source. */
export type Wrap = [range: Pick<Node, 'start' | 'end'>, before: string, after: string];

export const lineOf = (node: Node): number => node.loc!.start.line;
