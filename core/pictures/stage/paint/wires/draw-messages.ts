/** The labelled messages of a step. Each stays where it arrived until the next step, so that a still picture tells the step. */
import { type Box, textWidth, touch, wrapLines } from '../../../shapes/shape.ts';
import { cross, line, type Point, rect, textBox } from '../../../shapes/canvas.ts';
import { coversText } from '../covers-text.ts';
import { markOf, type PersonMark } from '../pen.ts';
import { pointOn, routeOf, type WireRoute } from '../routes.ts';
import { arrowhead, baseline, centreOf, clamp, fitting, frameOf, inset, type Scene, writeStretched } from '../scene.ts';
import type { StageMessage } from '../../stage.ts';

interface Pill {
  message: StageMessage;
  route: WireRoute;
  lines: string[];
  /** Whose it is, on its way to a store that several share. */
  mark: PersonMark | undefined;
  part: number | undefined;
}

const [lineHeight, markWidth] = [14, 18];
/** A wire between columns that is shorter than this has its long messages above and under the boxes. */
const shortestLabelled = 60;

export function drawMessages(scene: Scene): void {
  const step = scene.labelled;
  drawPills(step ? { ...scene, step, travelled: step.messages.map(({ ended }) => ended && 1) } : scene);
}

function drawPills(scene: Scene): void {
  const { messages } = scene.step;
  const collide = (a: Pill, b: Pill) => a !== b && touch(restingBox(scene, a), restingBox(scene, b));
  const long = messages.map(({ label, short }, index) => {
    const pill = pillOf(scene, index, label);
    return short !== undefined && coversText(scene, restingBox(scene, pill)) ? pillOf(scene, index, short) : pill;
  });
  const isCramped = long.some((a) => long.some((b) => collide(a, b) && !isSameWire(a.message, b.message)));
  const pills = isCramped ? messages.map(({ label, short }, index) => pillOf(scene, index, short ?? label)) : long;
  const shown = pills.filter((pill) => pill.part !== undefined && (!scene.labelled || hasRoom(scene, pill)));
  for (const [index, pill] of shown.entries()) {
    const later = shown.slice(index + 1);
    // Where two would still overlap, the later one wins. A request that has been answered turns hollow.
    const isAnswered = later.some(({ message }) => isSameWire(message, pill.message));
    if (!later.some((other) => collide(pill, other))) drawPill(scene, pill, isAnswered);
  }
}

/** A layout for continuous time reserves no room for pills, so one is drawn only where it is on its wire and covers nothing. */
function hasRoom(scene: Scene, pill: Pill): boolean {
  const box = restingBox(scene, pill);
  const [from, , to] = pill.route;
  if (scene.plan.isAcross && box.width > Math.abs(to[0] - from[0])) return false;
  const labels = scene.shapes.flatMap((shape) =>
    shape.is === 'text' ? inset(textBox(shape.text, shape.x, shape.y, shape.size, shape.anchor, true), -3) : [],
  );
  return ![...scene.plan.frames.values(), ...labels].some((taken) => touch(box, taken));
}

function pillOf(scene: Scene, index: number, label: string): Pill {
  const { stage, plan, step, travelled } = scene;
  const message = step.messages[index]!;
  const route = routeOf(scene, message.from, message.to, message.attempt);
  const cards = stage.boxes.filter(({ kind }) => kind === 'card').map(({ id }) => id);
  const isToStore = stage.boxes.some(({ id, tier }) => id === message.to && tier === 'resource');
  const isShared = stage.wires.some(({ between }) => between[1] === message.to) && cards.length > 1;
  const mark = isToStore && isShared && cards.includes(message.from) ? markOf(stage, message.from) : undefined;
  const length = Math.abs(route[2][0] - route[0][0]);
  const room = plan.isAcross && length >= shortestLabelled ? length - (mark ? markWidth : 0) - 12 : plan.width - 42;
  const wrapped = plan.isAcross && textWidth(label, 13) > room + 6 ? wrapLabel(label, room) : [label];
  const fits = wrapped.length <= 2 && wrapped.every((text) => textWidth(text, 13) <= room + 10);
  const lines = fits ? wrapped : [fitting([message.short ?? label], room + 20, 13)];
  return { message, route, lines, mark, part: travelled[index] };
}

/** Breaks after a colon or a comma if it can. */
function wrapLabel(label: string, room: number): string[] {
  const clauses = label.split(/(?<=[:,]) /);
  return clauses.length === 2 && clauses.every((text) => textWidth(text, 13) <= room + 10)
    ? clauses
    : wrapLines(label, room * 1.06, 13);
}

function isSameWire(a: StageMessage, b: StageMessage): boolean {
  return (a.from === b.to && a.to === b.from) || (a.from === b.from && a.to === b.to);
}

function restingBox(scene: Scene, pill: Pill): Box {
  return pillBox(scene, pill, pill.message.ended ? 1 : 0);
}

function pillBox(scene: Scene, { message, route, lines, mark }: Pill, part: number): Box {
  const { plan, stage } = scene;
  const width = Math.max(...lines.map((text) => textWidth(text, 13))) + 16 + (mark ? markWidth : 0);
  const extra = (lines.length - 1) * lineHeight;
  const height = (plan.isTight ? 18 : 22) + extra;
  const axis = plan.isAcross ? 0 : 1;
  const length = Math.abs(route[2][axis] - route[0][axis]);
  // It stops short of both boxes, with room for its pointer. On an arc it rests near the top.
  const clear = length === 0 ? 0.4 : Math.min(0.5, ((plan.isAcross ? width : height) / 2 + 6) / length);
  const end = message.isLost ? 0.5 : 1 - clear;
  // One that fills its wire comes out of its sender, or it wouldn't be seen to move.
  const start = plan.isAcross && message.ended ? Math.min(clear, end - 40 / (length || 1)) : clear;
  const [x, onWire] = pointOn(route, start + (end - start) * part);
  const side = stage.wires.some(({ between }) => between[0] === message.to && between[1] === message.from) ? 1 : -1;
  const frame = frameOf(scene, message.from);
  const isOutside = plan.isAcross && length < shortestLabelled && width > length + 24;
  const y = isOutside ? centreOf(frame)[1] + side * (frame.height / 2 + 15) : onWire + (side * extra) / 2;
  return { x: clamp(x - width / 2, 1, plan.width - width - 1), y: Math.max(1, y - height / 2), width, height };
}

/** An error must not look like an answer, nor like harm. */
function toneOf({ tone, isError }: StageMessage): string {
  return isError && tone === 'calls' ? 'ink' : tone;
}

function drawPill(scene: Scene, pill: Pill, isAnswered: boolean): void {
  const { message, lines, mark, part = 0 } = pill;
  const box = pillBox(scene, pill, part);
  const isStopped = part === 1 && (message.isLost === true || message.isRefused === true);
  const isHollow = isAnswered || isStopped;
  const [x, y] = centreOf(box);
  drawPointer(scene, pill, box, isStopped);
  rect(scene, `${isHollow ? 'outlined' : 'solid'} ${toneOf(message)}`, box, Math.min(11, box.height / 2));
  if (mark) scene.pen.mark(mark, [box.x + 12, y], 8);
  const look = `strong ${isHollow ? toneOf(message) : 'onpill'}`;
  for (const [index, text] of lines.entries()) {
    const level = baseline(y + (index - (lines.length - 1) / 2) * lineHeight, 13);
    writeStretched(scene, text, [x + (mark ? markWidth / 2 : 0), level, 'middle'], {
      look,
      size: 13,
      width: textWidth(text, 13),
    });
  }
  scene.pills.push({ message, box });
}

/** A message points at its receiver. A lost one has a cross instead, and a refused write also a barrier. */
function drawPointer(scene: Scene, { message, route: [from, , to] }: Pill, box: Box, isStopped: boolean): void {
  const [x, y] = centreOf(box);
  const isLevel = scene.plan.isAcross || from[1] === to[1];
  const [dx, dy] = isLevel ? [Math.sign(to[0] - from[0]), 0] : [0, Math.sign(to[1] - from[1])];
  const wireX = isLevel ? x : from[0] + ((to[0] - from[0]) * (y - from[1])) / (to[1] - from[1]);
  const base: Point = [clamp(wireX, box.x + 12, box.x + box.width - 12), y];
  const tip: Point = [base[0] + dx * (box.width / 2 + 6), y + dy * (box.height / 2 + 6)];
  if (!isStopped) return arrowhead(scene, `solid ${toneOf(message)}`, base, tip, 9);
  if (message.isRefused)
    line(scene, 'line thick ink', [tip[0] - 16 * dy, tip[1] - 16 * dx], [tip[0] + 16 * dy, tip[1] + 16 * dx]);
  const beside: Point = [box.x > 20 ? box.x - 10 : box.x + box.width + 10, y];
  cross(scene, 'line thick ink', isLevel ? [x, box.y - 9] : beside, 5);
}
