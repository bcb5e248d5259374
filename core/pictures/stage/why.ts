/** Answers “Why?” from the causes that `core/pictures/stage/read/causes.ts` has found. */

/** An episode of a run: a message, a timer or a fault, with what follows from it at once. */
export interface CauseNode {
  /** Of its last record, as in a step. */
  seq: number;
  atMs: number;
  caption: string;
  /** A routine episode gets a line only if the question is about it. */
  isRoutine: boolean;
  /** The participants that it is about. */
  who: readonly string[];
  /** The index of the earlier node that caused it, or −1. */
  cause: number;
  /** Only time passed since the cause: a timer fired, work ended, or a session expired. */
  waited: boolean;
  /** What its cause means for it, if that is worth a line even when the cause is routine. */
  causeCaption?: string;
  /** If its step reports a harm that is nobody's act, a question about the node is about that harm. */
  harm?: Pick<CauseNode, 'caption' | 'cause'>;
}

/** Something that may matter to participants without being a cause in the trace, such as a fault. */
export interface NarratedFault {
  node: number;
  affected: readonly string[];
  /** It is taken to be in effect until the participant's next disturbance. */
  lasts: boolean;
}

export interface CauseIndex {
  nodes: readonly CauseNode[];
  /** By `seq`: the index of the record's node. */
  nodeOf: Int32Array;
  disturbances: readonly NarratedFault[];
}

export interface CauseLink extends Pick<CauseNode, 'seq' | 'atMs' | 'caption'> {
  /** `waiting`: there was a wait since the previous cause. `meanwhile`: a disturbance. */
  by: 'cause' | 'waiting' | 'meanwhile';
}

export interface Chain {
  /** From the root cause to the selected record. */
  links: CauseLink[];
  effects: CauseLink[];
}

const mostEffects = 6;

export function chainOf(why: CauseIndex, seq: number): Chain {
  const asked = why.nodeOf[seq];
  if (asked === undefined) return { links: [], effects: [] };
  const { harm } = why.nodes[asked]!;
  const nodes = why.nodes.with(asked, { ...why.nodes[asked]!, ...harm });
  const path: number[] = [];
  for (let at = asked; at >= 0; at = nodes[at]!.cause) path.push(at);
  // A victim may be waiting for anybody.
  const hints = harm
    ? why.disturbances.filter(({ node }) => node < asked)
    : path.flatMap((at) => disturbancesOf(why, at));
  const shown = new Map<number, CauseLink>();
  for (const { node } of hints) shown.set(node, linkOf(nodes[node]!, 'meanwhile'));
  let waited = false;
  for (const [i, at] of path.reverse().entries()) {
    const node = nodes[at]!;
    const caption = node.isRoutine && at !== asked ? nodes[path[i + 1]!]!.causeCaption : node.caption;
    waited ||= node.waited;
    if (caption === undefined) continue;
    shown.set(at, linkOf({ ...node, caption }, waited ? 'waiting' : 'cause'));
    waited = false;
  }
  const links = [...shown].sort(([a], [b]) => a - b).map(([, link]) => link);
  links[0]!.by = 'cause';
  // Of a line that repeats, as in polling, the first and the last say enough.
  const isRepeat = ({ caption }: CauseLink, i: number) =>
    caption === links[i - 1]?.caption && caption === links[i + 1]?.caption;
  return { links: links.filter((link, i) => !isRepeat(link, i)), effects: effectsOf(why, asked) };
}

/** @returns the `seq` of the last thing that is told of a participant, or null if there is none yet. */
export function lastOf({ nodes }: CauseIndex, who: string, atMs: number): number | null {
  return nodes.findLast((node) => node.atMs <= atMs && !node.isRoutine && node.who.includes(who))?.seq ?? null;
}

/** What has hit a node's participants since its cause, or still affects them. A trace has no cause for silence, so this is a hint. */
function disturbancesOf({ nodes, disturbances }: CauseIndex, at: number): NarratedFault[] {
  const { who, cause } = nodes[at]!;
  return disturbances
    .filter(({ node, affected }) => node < at && affected.some((name) => who.includes(name)))
    .filter(({ node, lasts }, i, own) => (cause >= 0 && node > cause) || (lasts && i === own.length - 1));
}

/** The first node that isn't routine on each causal path that leads away from `from`. */
function effectsOf({ nodes }: CauseIndex, from: number): CauseLink[] {
  const open = new Set([from]);
  const effects: CauseLink[] = [];
  for (let at = from + 1; at < nodes.length && effects.length < mostEffects; at++) {
    const node = nodes[at]!;
    if (!open.has(node.cause)) continue;
    if (node.isRoutine) open.add(at);
    else effects.push(linkOf(node, 'cause'));
  }
  return effects;
}

function linkOf({ seq, atMs, caption }: CauseNode, by: CauseLink['by']): CauseLink {
  return { seq, atMs, caption, by };
}
