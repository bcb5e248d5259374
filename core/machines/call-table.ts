/**
 * An immutable table of pending calls, for machines that may have tens of thousands of them.
 *
 * A machine never changes its context in place, so a list of calls would be copied and searched at every event. The
 * table is a B-tree, in which a change copies only the path to one row. It finds rows by id, by order of arrival, and
 * by a time that the machine chooses, such as a deadline. It is plain data, so a snapshot of it survives JSON.
 *
 * Source: Bayer and McCreight (1972). Nodes are removed when they are empty and are never merged, as in Sen and Tarjan,
 * "Deletion Without Rebalancing in Multiway Search Trees" (2014).
 */

export interface CallTable<Item> {
  readonly length: number;
  /** The `order` of the next row. */
  readonly nextOrder: number;
  readonly root: Branch<Item> | undefined;
}

export interface RowKey {
  readonly id: string;
  /** The position in the order of arrival. It also tells apart rows with the same id, as when a message is duplicated. */
  readonly order: number;
}

/** A branch has the `id` and `order` of its last row, and the least `oldest` and `timeMs` of all its rows. */
interface Summary extends RowKey {
  readonly oldest: number;
  readonly timeMs: number | undefined;
}

export interface TableRow<Item> extends Summary {
  readonly item: Item;
}

interface Branch<Item> extends Summary {
  /** Either all rows or all branches, sorted by `comesBefore`. */
  readonly children: readonly TreeNode<Item>[];
}

type TreeNode<Item> = TableRow<Item> | Branch<Item>;

const maxChildren = 16;

export const emptyTable: CallTable<never> = { length: 0, nextOrder: 0, root: undefined };

/** @param timeMs the time by which `dueRows` and `soonestMs` find the row. Without it, they ignore the row. */
export function withRow<Item>(table: CallTable<Item>, id: string, item: Item, timeMs?: number): CallTable<Item> {
  const order = table.nextOrder;
  const row: TableRow<Item> = { id, order, oldest: order, timeMs, item };
  const children = table.root ? inserted(table.root, row) : [row];
  const root = branchOf(children.length > maxChildren ? split(children, row) : children);
  return { length: table.length + 1, nextOrder: order + 1, root };
}

/** @param row a row of this table. */
export function withoutRow<Item>(table: CallTable<Item>, row: RowKey): CallTable<Item> {
  let root = replaced(table.root!, row, undefined);
  if (!root) return emptyTable;
  while (root.children.length === 1 && 'children' in root.children[0]!) root = root.children[0];
  return { length: table.length - 1, nextOrder: table.nextOrder, root };
}

/** Removes every row with this id. */
export function withoutId<Item>(table: CallTable<Item>, id: string): CallTable<Item> {
  let rest = table;
  for (let row = rowOf(rest, id); row; row = rowOf(rest, id)) rest = withoutRow(rest, row);
  return rest;
}

/** Gives a row of this table another item and time. The row keeps its place in the order of arrival. */
export function withChangedRow<Item>(
  { length, nextOrder, root }: CallTable<Item>,
  row: RowKey,
  item: Item,
  timeMs?: number,
): CallTable<Item> {
  const { id, order } = row;
  return { length, nextOrder, root: replaced(root!, row, { id, order, oldest: order, timeMs, item }) };
}

/** @returns the oldest row with this id. */
export function rowOf<Item>({ root }: CallTable<Item>, id: string): TableRow<Item> | undefined {
  let node: TreeNode<Item> | undefined = root;
  while (node && 'children' in node) node = node.children[indexFor(node.children, id, 0)];
  return node?.id === id ? node : undefined;
}

export function oldestRow<Item>({ root }: CallTable<Item>): TableRow<Item> | undefined {
  let node: TreeNode<Item> | undefined = root;
  while (node && 'children' in node) node = node.children.find(({ oldest }) => oldest === root!.oldest);
  return node;
}

/** @returns the earliest time of any row, if one has a time. */
export function soonestMs({ root }: CallTable<unknown>): number | undefined {
  return root?.timeMs;
}

/**
 * @param isDue must also hold for every time before one for which it holds.
 * @returns the rows whose time is due, oldest first.
 */
export function dueRows<Item>(table: CallTable<Item>, isDue: (timeMs: number) => boolean): TableRow<Item>[] {
  return rowsWhere(table, ({ timeMs }) => timeMs !== undefined && isDue(timeMs));
}

/** @returns all rows, oldest first. */
export function rowsOf<Item>(table: CallTable<Item>): TableRow<Item>[] {
  return rowsWhere(table, () => true);
}

/** @returns all items, oldest first. */
export function itemsOf<Item>(table: CallTable<Item>): Item[] {
  return rowsOf(table).map(({ item }) => item);
}

function rowsWhere<Item>({ root }: CallTable<Item>, isWanted: (node: Summary) => boolean): TableRow<Item>[] {
  const rows: TableRow<Item>[] = [];
  const visit = (node: TreeNode<Item>): void => {
    if (!isWanted(node)) return;
    if ('children' in node) node.children.forEach(visit);
    else rows.push(node);
  };
  if (root) visit(root);
  return rows.sort((a, b) => a.order - b.order);
}

/** @returns the children of a branch with the row added. There may be one too many. */
function inserted<Item>({ children }: Branch<Item>, row: TableRow<Item>): TreeNode<Item>[] {
  const index = indexFor(children, row.id, row.order);
  const nearest = Math.min(index, children.length - 1);
  const child = children[nearest]!;
  if (!('children' in child)) return children.toSpliced(index, 0, row);
  const grown = inserted(child, row);
  return grown.length > maxChildren
    ? children.toSpliced(nearest, 1, ...split(grown, row))
    : withChild(children, nearest, branchOf(grown));
}

function split<Item>(nodes: readonly TreeNode<Item>[], added: RowKey): Branch<Item>[] {
  // Numbered calls arrive in order, so nothing more will be added to the left part, and it may as well be full.
  const half = nodes.at(-1)!.order === added.order ? maxChildren : nodes.length >> 1;
  return [branchOf(nodes.slice(0, half)), branchOf(nodes.slice(half))];
}

/** Equivalent to `nodes.with(index, node)`, which is slower. */
function withChild<Item>(nodes: readonly TreeNode<Item>[], index: number, node: TreeNode<Item>): TreeNode<Item>[] {
  const copy = nodes.slice();
  copy[index] = node;
  return copy;
}

/** @returns the branch with the row replaced or removed, or undefined if that leaves it empty. */
function replaced<Item>(
  { children }: Branch<Item>,
  row: RowKey,
  replacement: TableRow<Item> | undefined,
): Branch<Item> | undefined {
  const index = indexFor(children, row.id, row.order);
  const child = children[index]!;
  const changed = 'children' in child ? replaced(child, row, replacement) : replacement;
  if (changed) return branchOf(withChild(children, index, changed));
  return children.length === 1 ? undefined : branchOf(children.toSpliced(index, 1));
}

function branchOf<Item>(children: readonly TreeNode<Item>[]): Branch<Item> {
  const { id, order } = children[children.length - 1]!;
  let oldest = order;
  let timeMs: number | undefined;
  for (const child of children) {
    if (child.oldest < oldest) oldest = child.oldest;
    if (child.timeMs !== undefined && (timeMs === undefined || child.timeMs < timeMs)) timeMs = child.timeMs;
  }
  return { id, order, oldest, timeMs, children };
}

/** @returns the index of the first node that doesn't come before this key, or the length if all do. */
function indexFor(nodes: readonly Summary[], id: string, order: number): number {
  // Most calls arrive and end in the order of their numbers, so the ends are tried first.
  if (!comesBefore(nodes[0]!, id, order)) return 0;
  let low = 1;
  let high = nodes.length;
  if (comesBefore(nodes[high - 1]!, id, order)) return high;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (comesBefore(nodes[middle]!, id, order)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Shorter ids come first, so that numbered calls are sorted by number, and consecutive changes touch the same path. */
function comesBefore(node: Summary, id: string, order: number): boolean {
  if (node.id.length !== id.length) return node.id.length < id.length;
  return node.order < order ? node.id <= id : node.id < id;
}
