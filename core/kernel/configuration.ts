import type { AnyStateNode, StateValue } from 'xstate';

/** The active state nodes of a machine, from the root down: a snapshot without its context. */
export interface Configuration {
  /** In the order in which they were entered, which is the order of regions in `value`. */
  nodes: readonly AnyStateNode[];
  value: StateValue;
  /** `value` as text. */
  path: string;
  /** Each node's active children, in that order. */
  childrenOf: ReadonlyMap<AnyStateNode, readonly AnyStateNode[]>;
}

export function configuration(nodes: readonly AnyStateNode[]): Configuration {
  const childrenOf = new Map<AnyStateNode, AnyStateNode[]>();
  for (const node of nodes) {
    if (!node.parent) continue;
    const siblings = childrenOf.get(node.parent);
    if (siblings) siblings.push(node);
    else childrenOf.set(node.parent, [node]);
  }
  const root = nodes.find(({ parent }) => !parent)!;
  const value = valueOf(root, childrenOf);
  return { nodes, value, path: statePath(value), childrenOf };
}

function valueOf(node: AnyStateNode, childrenOf: ReadonlyMap<AnyStateNode, readonly AnyStateNode[]>): StateValue {
  const children = childrenOf.get(node) ?? [];
  if (node.type === 'compound' && children[0] && isAtomic(children[0])) return children[0].key;
  return Object.fromEntries(children.map((child) => [child.key, valueOf(child, childrenOf)]));
}

export function isAtomic({ type }: AnyStateNode): boolean {
  return type === 'atomic' || type === 'final';
}

function isDescendant(node: AnyStateNode, of: AnyStateNode | undefined): boolean {
  let above = node.parent;
  while (above && above !== of) above = above.parent;
  return above === of;
}

/** @returns a node's ancestors, nearest first, up to but excluding `until`. */
export function ancestors(node: AnyStateNode, until?: AnyStateNode): AnyStateNode[] {
  const found: AnyStateNode[] = [];
  if (node === until) return found;
  for (let above = node.parent; above && above !== until; above = above.parent) found.push(above);
  return found;
}

/**
 * The parts of a transition that determine which states it exits and enters. Follows SCXML ("Algorithm for SCXML
 * Interpretation", computeExitSet and computeEntrySet) as XState 5 implements it, for machines without history.
 */
export interface Edge {
  source: AnyStateNode;
  /** Undefined for a targetless transition. */
  target: readonly AnyStateNode[] | undefined;
  reenter: boolean;
}

/** The state that stays active while everything below it is exited and entered; undefined if even the root is re-entered. */
function domainOf({ source, target = [], reenter }: Edge): AnyStateNode | undefined {
  if (!reenter && target.every((node) => node === source || isDescendant(node, source))) return source;
  const all = [...target, source];
  const common = ancestors(all[0]!).find((above) => all.slice(1).every((node) => isDescendant(node, above)));
  return common ?? (reenter ? undefined : source.machine.root);
}

export function exitSet(edges: readonly Edge[], active: Iterable<AnyStateNode>): Set<AnyStateNode> {
  const exited = new Set<AnyStateNode>();
  for (const edge of edges) {
    if (!edge.target?.length) continue;
    const domain = domainOf(edge);
    if (edge.reenter && edge.source === domain) exited.add(domain);
    for (const node of active) if (isDescendant(node, domain)) exited.add(node);
  }
  return exited;
}

export function entrySet(edges: readonly Edge[]): Set<AnyStateNode> {
  const entered = new Set<AnyStateNode>();
  for (const edge of edges) {
    const domain = domainOf(edge);
    for (const target of edge.target ?? []) {
      if (edge.source !== target || edge.source !== domain || edge.reenter) entered.add(target);
      addBelow(target, entered);
    }
    for (const target of edge.target ?? []) {
      const above = ancestors(target, domain);
      if (domain?.type === 'parallel') above.push(domain);
      addAbove(above, !edge.source.parent && edge.reenter ? undefined : domain, entered);
    }
  }
  return entered;
}

/** When transitions exit the same state, drops the outer or later one. */
export function withoutConflicts<L extends Edge>(edges: readonly L[], active: Iterable<AnyStateNode>): L[] {
  const kept = new Set<L>();
  const exitsOf = (edge: L) => exitSet([edge], active);
  for (const edge of edges) {
    const rivals = [...kept].filter((other) => intersect(exitsOf(edge), exitsOf(other)));
    const firstStronger = rivals.find((other) => !isDescendant(edge.source, other.source));
    if (firstStronger) continue;
    for (const rival of rivals) kept.delete(rival);
    kept.add(edge);
  }
  return [...kept];
}

function addBelow(node: AnyStateNode, entered: Set<AnyStateNode>): void {
  if (node.type === 'compound') {
    const initial = node.initial.target[0] as AnyStateNode;
    entered.add(initial);
    addBelow(initial, entered);
    addAbove(ancestors(initial, node), undefined, entered);
  } else if (node.type === 'parallel') addRegions(node, entered);
}

function addAbove(above: readonly AnyStateNode[], within: AnyStateNode | undefined, entered: Set<AnyStateNode>): void {
  for (const node of above) {
    if (!within || isDescendant(node, within)) entered.add(node);
    if (node.type === 'parallel') addRegions(node, entered);
  }
}

/** Adds the regions in which nothing has been entered yet. */
function addRegions(node: AnyStateNode, entered: Set<AnyStateNode>): void {
  for (const region of Object.values(node.states) as AnyStateNode[]) {
    if ([...entered].some((node) => isDescendant(node, region))) continue;
    entered.add(region);
    addBelow(region, entered);
  }
}

function intersect(a: ReadonlySet<AnyStateNode>, b: ReadonlySet<AnyStateNode>): boolean {
  return [...a].some((node) => b.has(node));
}

/** A state as text: `suspended.pausing`; parallel regions are joined: `connected.sending + connected.hearing`. */
export function statePath(value: StateValue): string {
  return leaves(value).join(' + ');
}

function leaves(value: StateValue): string[] {
  if (typeof value === 'string') return [value];
  return Object.entries(value).flatMap(([name, inner]) => {
    const below = inner === undefined ? [] : leaves(inner);
    return below.length === 0 ? [name] : below.map((path) => `${name}.${path}`);
  });
}

/** The active child of the machine itself: `open` for `open.resting`. */
export function topState(value: StateValue): string | undefined {
  return typeof value === 'string' ? value : Object.keys(value)[0];
}
