import { type Box, isInside, type Shape, touch } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { ease, faded, markOf, mix, Pen } from '../../stage/paint/pen.ts';
import type { Stage } from '../../stage/stage.ts';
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
/** With more arrows than this, a chart that can't label all of them labels only those that matter now. */
const mostQuietLabels = 8;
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
  const { routes, ...placed } = layoutOf(scene, room);
  const { remark, unusedArrows = [] } = scene;
  const layout = {
    ...placed,
    routes: Object.fromEntries(
      Object.entries(routes).filter(([key]) => key in scene.arrows || unusedArrows.includes(key)),
    ),
  };
  const pen = new Pen();
  const arrows = Object.keys(scene.arrows).map((key) => ({ key, ...lookOfArrow(key, scene) }));
  const ranked = arrows.toSorted((a, b) => b.rank - a.rank);
  const marks = scene.states.flatMap((state) => marksOf(state, scene, layout));
  const labelsOf = (wanted: typeof arrows) =>
    placeLabels(
      layout,
      wanted.map(({ key }) => [key, (key === remark?.arrow ? remark.label : undefined) ?? scene.arrows[key]!.words]),
      marks,
    );
  const isCrowded = layout.unlabelled > 0 && arrows.length > mostQuietLabels;
  const wanted = arrows.filter(({ rank }) => rank > 0 || !isCrowded);
  // Labels keep their places, unless that leaves none for one that matters now.
  const usual = labelsOf(wanted);
  const labels = wanted.every(({ key, rank }) => rank === 0 || usual.has(key))
    ? usual
    : labelsOf(ranked.filter((one) => wanted.includes(one)));
  for (const key of unusedArrows) drawArrow(pen, 'thinly dotted o3', routes[key]!);
  for (const { key, line } of ranked.toReversed()) drawArrow(pen, line, layout.routes[key]!);
  drawFlashes(pen, scene, layout);
  for (const { key, text } of arrows) if (labels.has(key)) drawLabel(pen, text, labels.get(key)!);
  for (const state of scene.states) drawState(pen, state, layout, marks);
  if (stage)
    for (const { id, x, y, width, tone } of marks)
      pen.mark(markOf(stage, id), [x + width / 2, y + width / 2], width / 2, tone);
  drawRemarkTag(pen, scene, layout, labels, marks);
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

function drawArrow(pen: Pen, look: string, route: readonly Point[]): void {
  const [from, to] = [route.at(-2)!, route.at(-1)!];
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const scale = 5.5 / (Math.sqrt(dx * dx + dy * dy) || 1);
  const barb = (side: number): Point => [to[0] - scale * (dx + side * dy), to[1] - scale * (dy - side * dx)];
  pen.line(`line round ${look}`, ...route);
  pen.line(`line round ${look}`, barb(0.55), to, barb(-0.55));
}

function drawLabel(pen: Pen, look: string, label: ArrowLabel): void {
  if (label.isOnLine) pen.rect('backdrop', label);
  writeLines(pen, look, label.lines, label);
}

function writeLines(pen: Pen, look: string, lines: readonly string[], box: Box, size = chartText.size): void {
  const top = box.y + (box.height - (lines.length - 1) * chartText.line) / 2;
  for (const [i, text] of lines.entries())
    pen.text(look, [box.x + box.width / 2, top + i * chartText.line], text, size);
}

function drawState(pen: Pen, state: SceneState, { states, wording }: FlatLayout, marks: readonly Box[]): void {
  const [box, { lines }] = [states[state.path]!, wording.texts[state.path]!];
  const isOccupied = state.names.length > 0;
  const tone = toneOf(state);
  pen.rect(isOccupied ? `${tone} hollow${state.wrongNames.length > 0 ? ' dashed' : ''}` : 'plate', box, 8);
  if (isOccupied) drawShare(pen, tone, box, state.share);
  const [right, middle] = [box.x + box.width, box.y + box.height / 2];
  const write = (look: string, width: number): void => {
    if (!wording.hasNames) return writeLines(pen, look, lines, { ...box, width }, wording.fontSize);
    const [name = '', ...words] = lines;
    const nameBox = { ...box, width, height: box.height - words.length * chartText.line };
    writeLines(pen, 'ink strong', [name], nameBox, wording.fontSize);
    const wordsBox = { ...box, width, height: box.height + chartText.line };
    writeLines(pen, isOccupied ? 'ink' : '', words, wordsBox, wording.fontSize);
  };
  if (state.count !== undefined) {
    write(isOccupied ? 'ink' : '', box.width - countWidth);
    if (isOccupied) pen.text('ink strong', [right - 7, middle], String(state.names.length), wording.fontSize, 'end');
    return;
  }
  write(isOccupied ? 'ink strong' : '', box.width - marks.filter((mark) => isInside(mark, box)).length * markPitch);
}

/** A share is a bar along the state's lower edge, where it crosses no words. */
function drawShare(pen: Pen, tone: string, box: Box, share: number): void {
  pen.rect(`${tone} under`, grown(box, -2), 6);
  const bar = { x: box.x + 5, y: box.y + box.height - 2.5, width: (box.width - 10) * share, height: 5 };
  if (share < 1) pen.rect(`${tone} solid`, bar, 2.5);
}

function toneOf({ doesHarm, wrongNames, tone }: SceneState): string {
  if (doesHarm) return 'harm';
  return wrongNames.length > 0 ? 'waits' : tone;
}

/** Marks stand after a state's words, or else on its top edge. */
function marksOf(state: SceneState, scene: ChartScene, layout: FlatLayout): (Box & { id: string; tone: string })[] {
  const [box, ids] = [layout.states[state.path]!, [...new Set(state.boxes)]];
  const areInside = layout.wording.texts[state.path]!.width + ids.length * markPitch + 4 <= box.width;
  if (scene.outline.isCounted || scene.isSolo) return [];
  return ids.map((id, i) => ({
    id,
    tone: state.wrongNames.includes(state.names[state.boxes.indexOf(id)]!) ? toneOf(state) : 'ink',
    x: box.x + box.width - (ids.length - i) * markPitch + (areInside ? -4 : 3),
    y: box.y + (areInside ? box.height / 2 - 7.5 : -9),
    width: 15,
    height: 15,
  }));
}

/** Says `bug` or `fix` beside the arrow that the remark is about, if there is a free place. */
function drawRemarkTag(
  pen: Pen,
  { remark }: ChartScene,
  layout: FlatLayout,
  labels: Map<string, ArrowLabel>,
  marks: readonly Box[],
): void {
  const route = layout.routes[remark?.arrow ?? ''];
  if (!remark || !route) return;
  const tagAt = ([x, y]: Point): Box => ({ x: x - 15, y: y - 8, width: 30, height: 16 });
  const [x, y] = along(route, 0.5);
  const around = (box: Box): Point[] => [
    [box.x + box.width + 17, box.y + box.height / 2],
    [box.x + box.width / 2, box.y + box.height + 9],
    [box.x + box.width / 2, box.y - 9],
    [box.x - 17, box.y + box.height / 2],
  ];
  const middle = { x, y, width: 0, height: 0 };
  const places = [grown(middle, 3), labels.get(remark.arrow!) ?? middle, grown(middle, 18)].flatMap(around);
  const taken = [...Object.values(layout.states), ...labels.values(), ...marks];
  const others = Object.values(layout.routes).filter((other) => other !== route);
  const free = places
    .map(tagAt)
    .filter((box) => isInside(box, layout.room) && !taken.some((other) => touch(box, other)));
  const tag = free.find((box) => !others.some((other) => passesThrough(other, box))) ?? free[0];
  if (!tag) return;
  pen.rect(`solid ${remark.kind === 'bug' ? 'harm' : 'holds'}`, tag, 8);
  writeLines(pen, 'strong onpill', [remark.kind], { ...tag, y: tag.y - 1 });
}
