import { type Box, isInside, type Shape, touch } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { ease, faded, markOf, mix, Pen } from '../stage/pen.ts';
import type { Stage } from '../stage/stage.ts';
import { type ArrowLabel, grown, passesThrough, placeLabels } from './labels.ts';
import { countWidth, type FlatLayout, layOut } from './layout.ts';
import type { ChartScene, SceneState } from './scene.ts';
import { chartText } from './text.ts';

export interface ChartDrawing {
  /** The part of the plane that has shapes. */
  view: Box;
  shapes: Shape[];
  /** What to keep in view if the drawing scrolls. */
  focus: Box | undefined;
}

interface ArrowLook {
  line: string;
  text: string;
  /** Where not all labels fit, those with a higher rank come first. */
  rank: number;
}

/** Room for outlines, and for marks on the top edge of a state. */
const margin = { x: 2, y: 7 };
const markPitch = 17;
/** The share of a flash in which a dot travels along the arrow. */
const travelPart = 0.4;

export function layoutOf({ outline }: ChartScene, room: Box): FlatLayout {
  return layOut({ outline, room: grown(room, -margin.x, -margin.y) });
}

/**
 * @param stage has the marks of those who are in the states.
 * @returns also the keys of the arrows whose words are shown.
 */
export function drawChart(scene: ChartScene, room: Box, stage?: Stage): ChartDrawing & { labelled: string[] } {
  const layout = layoutOf(scene, room);
  const pen = new Pen();
  const arrows = Object.keys(scene.arrows).map((key) => ({ key, ...lookOfArrow(key, scene) }));
  const ranked = arrows.toSorted((a, b) => b.rank - a.rank);
  const labelsOf = (wanted: typeof arrows) =>
    placeLabels(
      layout,
      wanted.map(({ key }) => [key, scene.arrows[key]!.words]),
    );
  const all = labelsOf(arrows);
  const labels = ranked.every(({ key, rank }) => rank === 0 || all.has(key)) ? all : labelsOf(ranked);
  for (const { key, line } of ranked.toReversed()) drawArrow(pen, line, layout.routes[key]!);
  drawFlashes(pen, scene, layout);
  for (const { key, text } of arrows) if (labels.has(key)) drawLabel(pen, text, labels.get(key)!);
  for (const state of scene.states) drawState(pen, state, layout, stage);
  drawRemarkTag(pen, scene, layout, labels);
  const focus = scene.lit?.state ?? scene.states.find(({ names }) => names.length > 0)?.path;
  return {
    view: grown(layout.room, margin.x, margin.y),
    shapes: pen.shapes,
    focus: layout.states[focus ?? ''],
    labelled: [...labels.keys()],
  };
}

/** The wrong transitions and the last one stand out most, then the ways out of occupied states. */
function lookOfArrow(key: string, scene: ChartScene): ArrowLook {
  const { lit, states, wrongArrows, remark, outline } = scene;
  const { from, isBlocked } = scene.arrows[key]!;
  const isLit = key === lit?.arrow && !(outline.isCounted && scene.flashes.length > 0);
  const kind = key === remark?.arrow ? remark.kind : undefined;
  const isWrong = kind === 'bug' || wrongArrows.includes(key) || (isLit && lit.isWrong);
  const strong = (tone: string, rank: number): ArrowLook => ({ line: tone, text: `${tone} strong`, rank });
  if (isBlocked) {
    const tone = isWrong ? 'harm' : 'waits';
    return { line: `${tone} dotted`, text: `${tone} strong struck`, rank: 3 };
  }
  if (isWrong || kind === 'fix') return strong(isWrong ? 'harm' : 'holds', 3);
  if (isLit) return strong(toneAfter(key, scene), 2);
  const isAhead = !outline.isCounted && states.some(({ path, names }) => path === from && names.length > 0);
  return isAhead ? { line: 'ink thinly o4', text: 'ink', rank: 1 } : { line: 'thinly o4', text: '', rank: 0 };
}

/** An arrow lights up in the colour of the state that it leads to. */
function toneAfter(key: string, { states, arrows }: ChartScene): string {
  return states.find(({ path }) => path === arrows[key]!.to)!.tone;
}

function drawFlashes(pen: Pen, scene: ChartScene, { routes, states }: FlatLayout): void {
  pen.layer();
  for (const [key, part] of new Map(scene.flashes.map((flash) => [flash.arrow, flash.part]))) {
    if (part >= 1) continue;
    const [tone, { isCounted }] = [toneAfter(key, scene), scene.outline];
    drawArrow(pen, `${tone} ${isCounted ? '' : 'thick'} ${faded(2 - 2 * part)}`, routes[key]!);
    if (!isCounted)
      pen.rect(`${tone} line ${faded(1 - part)}`, grown(states[scene.arrows[key]!.to]!, 5 * ease(part)), 11);
  }
  for (const { arrow, part } of scene.flashes)
    if (part < travelPart)
      pen.dot(`${toneAfter(arrow, scene)} fill`, along(routes[arrow]!, ease(part / travelPart)), 4);
}

function along(route: readonly Point[], part: number): Point {
  const place = part * (route.length - 1);
  return mix(route[Math.floor(place)]!, route[Math.ceil(place)]!, place % 1);
}

export function drawArrow(pen: Pen, look: string, route: readonly Point[]): void {
  const [from, to] = [route.at(-2)!, route.at(-1)!];
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const scale = 5.5 / (Math.sqrt(dx * dx + dy * dy) || 1);
  const barb = (side: number): Point => [to[0] - scale * (dx + side * dy), to[1] - scale * (dy - side * dx)];
  pen.line(`line round ${look}`, ...route);
  pen.line(`line round ${look}`, barb(0.55), to, barb(-0.55));
}

export function drawLabel(pen: Pen, look: string, label: ArrowLabel): void {
  if (label.isOnLine) pen.rect('backdrop', label);
  writeLines(pen, look, label.lines, label);
}

export function writeLines(pen: Pen, look: string, lines: readonly string[], box: Box, size = chartText.size): void {
  const top = box.y + (box.height - (lines.length - 1) * chartText.line) / 2;
  for (const [i, text] of lines.entries())
    pen.text(look, [box.x + box.width / 2, top + i * chartText.line], text, size);
}

function drawState(pen: Pen, state: SceneState, { states, wording }: FlatLayout, stage: Stage | undefined): void {
  const [box, { lines, width }] = [states[state.path]!, wording.texts[state.path]!];
  const isOccupied = state.names.length > 0;
  const tone = state.doesHarm ? 'harm' : state.wrongNames.length > 0 ? 'waits' : state.tone;
  pen.rect(isOccupied ? `${tone} hollow${state.wrongNames.length > 0 ? ' dashed' : ''}` : 'plate', box, 8);
  if (isOccupied) pen.rect(`${tone} under`, { ...grown(box, -2), width: (box.width - 4) * state.share }, 6);
  const [right, middle] = [box.x + box.width, box.y + box.height / 2];
  if (state.count !== undefined) {
    writeLines(pen, isOccupied ? 'ink' : '', lines, { ...box, width: box.width - countWidth }, wording.fontSize);
    if (isOccupied) pen.text('ink strong', [right - 7, middle], String(state.names.length), wording.fontSize, 'end');
    return;
  }
  const marked = [...new Set(state.boxes)];
  const marksWidth = marked.length * markPitch;
  const areInside = width + marksWidth + 4 <= box.width;
  const text = { ...box, width: box.width - (areInside ? marksWidth : 0) };
  writeLines(pen, isOccupied ? 'ink strong' : '', lines, text, wording.fontSize);
  for (const [i, id] of marked.entries()) {
    const isWrong = state.wrongNames.includes(state.names[state.boxes.indexOf(id)]!);
    const x = right - marksWidth + i * markPitch + (areInside ? 3 : 9);
    pen.mark(markOf(stage!, id), [x, areInside ? middle : box.y], 7.5, isWrong ? tone : 'ink');
  }
}

/** Says `bug` or `fix` beside the arrow that the remark is about, if there is a free place. */
function drawRemarkTag(pen: Pen, { remark }: ChartScene, layout: FlatLayout, labels: Map<string, ArrowLabel>): void {
  const route = layout.routes[remark?.arrow ?? ''];
  if (!remark || !route) return;
  const tagAt = ([x, y]: Point): Box => ({ x: x - 15, y: y - 8, width: 30, height: 16 });
  const [x, y] = along(route, 0.5);
  const offsets: Point[] = [
    [0, 11],
    [0, -11],
    [20, 0],
    [-20, 0],
    [0, 0],
    [0, 22],
    [0, -22],
    [0, 28],
    [0, -28],
  ];
  const taken = [...Object.values(layout.states), ...labels.values()];
  const others = Object.values(layout.routes).filter((other) => other !== route);
  const free = offsets
    .map(([dx, dy]) => tagAt([x + dx, y + dy]))
    .filter((box) => isInside(box, layout.room) && !taken.some((other) => touch(box, other)));
  const tag = free.find((box) => !others.some((other) => passesThrough(other, box))) ?? free[0];
  if (!tag) return;
  pen.rect(`solid ${remark.kind === 'bug' ? 'harm' : 'holds'}`, tag, 8);
  writeLines(pen, 'strong onpill', [remark.kind], { ...tag, y: tag.y - 1 });
}
