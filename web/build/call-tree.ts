import { stratify, tree, type HierarchyPointNode } from 'd3-hierarchy';
import type { Lane } from '../../core/pictures/timeline/timeline.ts';
import { withUnit } from '../../core/text/count.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { TracedCall } from '../../lessons/kit/story/calls-for.ts';
import { markup, trusted } from '../html.ts';

type Placed = HierarchyPointNode<TracedCall>;

/** The space above the first row and below the last, in rows. */
const margin = 0.25;

/**
 * Draws a request and all the calls that it causes as a tree, with a row for each caller. The HTML brings its own styles and fits any
 * size without a script.
 *
 * @param lanes of the run's figure, for the callers' names.
 */
export function callTree(calls: readonly TracedCall[], lanes: readonly Pick<Lane, 'id' | 'name'>[]): string {
  const root = placed(calls);
  const height = root.height + 2 * margin;
  const rows = rowsOf(root).map((row, depth) => {
    const address = row[0]!.data.from;
    const name = lanes.find(({ id }) => id === participantOf(address))?.name ?? address;
    const does = depth === 0 ? 'asks once' : withUnit(row.length, 'tries');
    return { row, name, does, top: Math.round((100 * (depth + margin)) / height) };
  });
  const { row: last } = rows.at(-1)!;
  const [left, right] = [last[0]!.x - 0.5, last.at(-1)!.x + 0.5];
  const sums = runsOf(last).map(({ length, 0: first }, at, runs) => {
    const { isForNobody } = first!.data;
    const width = (runs[at + 1]?.[0]!.x ?? right + 0.5) - first!.x;
    return { width, look: lookOf(isForNobody), text: `${length} for ${isForNobody ? 'nobody' : rows[0]!.name}` };
  });
  const callers = rows.map(({ name, does }) => `${name}: ${does}`).join(', ');
  return markup`<div class="calls" role="img" aria-label="${callers}. Of these, ${sums.map(({ text }) => text).join(', ')}.">
    <style>${trusted(style)}</style>
    <div>${rows.map(({ name, does, top }) => markup`<p style="top:${top}%"><b>${name}</b> ${does}</p>`)}</div>
    <svg viewBox="${short(left)} ${-margin} ${short(right - left)} ${height}" preserveAspectRatio="none">
      <path d="${root.links().map(linkOf)}"/>
      ${[false, true].map((isForNobody) => markup`<path class="${lookOf(isForNobody)}" d="${dotsOf(root, isForNobody)}"/>`)}
    </svg>
    <div class="sums">${sums.map(({ width, look, text }) => markup`<span class="${look}" style="flex:${short(width)}">${text}</span>`)}</div>
  </div>`.html;
}

/** @returns the tree that the calls' ids describe. Attempts of one call are 1 apart, and those of different calls a little more. */
export function placed(calls: readonly TracedCall[]): Placed {
  const toTree = stratify<TracedCall>()
    .id(({ id }) => id)
    .parentId(({ id }) => (id === calls[0]?.id ? null : id.slice(0, id.lastIndexOf('.'))));
  const place = tree<TracedCall>()
    .nodeSize([1, 1])
    .separation((a, b) => (a.parent === b.parent ? 1 : 1.4));
  return place(toTree([...calls]));
}

function rowsOf(root: Placed): Placed[][] {
  return Array.from({ length: root.height + 1 }, (_, depth) =>
    root.descendants().filter((placed) => placed.depth === depth),
  );
}

/** @returns a row, split wherever `isForNobody` changes. */
function runsOf(row: readonly Placed[]): Placed[][] {
  const runs: Placed[][] = [];
  for (const placed of row) {
    const run = runs.at(-1);
    if (run?.[0]!.data.isForNobody === placed.data.isForNobody) run.push(placed);
    else runs.push([placed]);
  }
  return runs;
}

function linkOf({ source, target }: { source: Placed; target: Placed }): string {
  const aside = short(target.x - source.x);
  return `M${short(source.x)} ${source.y}c0 .6 ${aside} .4 ${aside} 1`;
}

/** Dots are zero-length lines, which keep their shape when the drawing is stretched. */
function dotsOf(root: Placed, isForNobody: boolean): string {
  const dots = root.descendants().filter(({ data }) => data.isForNobody === isForNobody);
  return dots.map(({ x, y }) => `M${short(x)} ${y}h0`).join('');
}

function lookOf(isForNobody: boolean): string {
  return isForNobody ? 'nobody' : 'asked';
}

function short(place: number): string {
  return String(Math.round(place * 10) / 10);
}

const style = `
.calls{flex:1;display:grid;grid:1fr auto/150px 1fr;min-height:0;font:500 14px/1.3 var(--sans);color:var(--soft)}
.calls div{position:relative}
.calls p{position:absolute;translate:0 -50%}
.calls b{display:block;font-size:17px;color:var(--ink)}
.calls svg{width:100%;height:100%;min-height:0;overflow:visible}
.calls path{fill:none;stroke:var(--line);stroke-width:1.5;vector-effect:non-scaling-stroke}
.calls path[class]{stroke:var(--c);stroke-width:clamp(6px,.8vw,13px);stroke-linecap:round}
.calls path.nobody{stroke-width:clamp(5.4px,.72vw,12px);stroke-linecap:square}
.calls .sums{grid-column:2;display:flex;gap:3px;text-align:center;white-space:nowrap}
.calls span{min-width:0;border-top:3px solid var(--c);padding-top:3px;color:var(--i)}
.calls .asked{--c:var(--calls);--i:var(--calls-ink)}
.calls .nobody{--c:var(--violated);--i:var(--violated-ink)}
@media(max-width:900px){.calls{grid-template-columns:94px 1fr;padding-top:18px;font-size:13px;line-height:1.2}.calls b{font-size:13px}}
`.replaceAll('\n', '');
