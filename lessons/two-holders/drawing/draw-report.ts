/** The dashboard, and the writes on their way to it. */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { textWidth } from '../../../core/pictures/shapes/shape.ts';
import { distanceBetween, ease, markOf, mix } from '../../../core/pictures/stage/paint/pen.ts';
import {
  centreOf,
  clamp,
  drawTag,
  frameOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { PanelBox, PartOf } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, valueAt } from '../../../core/pictures/stage/track.ts';
import type { Dashboard, ReportWrite } from './data.ts';
import { countText, runsDown, wireOf } from './layout.ts';

/** As shares of a write's way. */
const [stuckAt, reboundsTo] = [0.45, 0.3];
/** The share of a refused write's trip after which it hits the storage. */
const hitsAt = 0.7;

export function storedBy({ writes }: Dashboard, now: Scene['now']): ReportWrite[] {
  return writes.filter(({ arrives, fate }) => fate !== 'refused' && hasHappened(arrives, now));
}

export function drawDashboard(scene: Scene, dashboard: Dashboard, panel: PanelBox): void {
  const { pen, now } = scene;
  const frame = frameOf(scene, panel.id);
  const [[x, y], isDown] = [centreOf(frame), runsDown(scene)];
  const [last, before] = storedBy(dashboard, now).reverse();
  const isLost = last?.fate === 'late';
  const size = Math.round(Math.min(frame.width * 0.29, frame.height * 0.46, 56));
  const small = size > 30 ? 15 : 13;
  const write = (text: string, at: Point, look: string, own = small, width = frame.width - 6) =>
    writeFitting(scene, [text], [at[0], at[1] + own * 0.34, 'middle'], { look, size: own, width });
  pen.rect(isLost ? 'ground harm' : 'paper', frame, 10);
  write('Orders today', [x, y - size * 0.5 - (isDown ? 3 : 12)], 'strong ink');
  write(
    countText(last?.orders ?? dashboard.first),
    [x, y + (isDown ? 10 : 0)],
    `strong ${isLost ? 'harm' : 'ink'}`,
    size,
  );
  const [first, second]: Point[] = isDown
    ? [-1, 1].map((side) => [x + side * frame.width * 0.34, y + 10])
    : [1, 2].map((row) => [x, y + size * 0.5 + row * (small + 8)]);
  const highest = valueAt((panel.parts[0] as PartOf<'page'>).fence ?? [], now);
  const [aside, width] = [isDown ? second! : first!, isDown ? frame.width * 0.28 : frame.width - 6];
  if (isLost && before) write(countText(before.orders), aside, 'strong ink struck', small + 6, width);
  else if (highest) write(`seen token ${highest}`, aside, 'strong holds', small, width);
  if (last)
    pen.mark(markOf(scene.stage, last.by), isDown ? first! : [x, y - size - 34], small * 0.8, isLost ? 'harm' : 'ink');
}

export function drawWrite(scene: Scene, write: ReportWrite): void {
  const { pen, now, stage } = scene;
  const { by, sent, arrives, fate, token } = write;
  const hasArrived = hasHappened(arrives, now);
  const [from, to] = wireOf(scene, by, 'resource');
  if (hasArrived && fate === 'late') pen.line('line heavy harm', from, to);
  if (!hasHappened(sent, now) || (hasArrived && fate !== 'refused')) return;
  const [isDown, length] = [runsDown(scene), distanceBetween(from, to)];
  const size = isDown || length > 150 ? 20 : 13;
  const text = countText(write.orders);
  const width =
    Math.max(textWidth(text, size, true), token === undefined ? 0 : textWidth('token 0', 13)) + (size > 13 ? 24 : 8);
  const height = size + (token === undefined ? 16 : 26);
  // Its front edge touches the storage at the end of its way.
  const margin = Math.min(0.5, (isDown ? height : width) / 2 / length);
  const [x, y] = mix(from, to, margin + (1 - 2 * margin) * shareOf(write, now.atMs));
  const tone = hasArrived ? 'done' : 'calls';
  pen.layer();
  pen.rect(`solid ${tone}`, { x: x - width / 2, y: y - height / 2, width, height }, 8);
  pen.text(`strong onpill${hasArrived ? ' struck' : ''}`, [x, y - (token === undefined ? 0 : 8)], text, size);
  if (token !== undefined) pen.text('strong onpill', [x, y + size / 2 + 2], `token ${token}`);
  if (!hasArrived) return;
  const half = (isDown ? width : height) * 0.6;
  const across = (side: number): Point => (isDown ? [to[0] + side * half, to[1]] : [to[0], to[1] + side * half]);
  pen.line('line round slim holds', across(-1), across(1));
  const beside = isDown && stage.boxes[1]!.id === by ? 1 : -1;
  if (isDown) drawTag(scene, 'refused', 'holds', [x + beside * (width / 2 + 8), y, beside > 0 ? 'start' : 'end'], 15);
  else drawTag(scene, 'refused', 'holds', [x, y + height / 2 + 13, 'middle']);
}

/** @returns how far a write has come, from 0 to 1. */
function shareOf({ sent, resumesMs, arrives, fate }: ReportWrite, atMs: number): number {
  const isHeld = resumesMs > sent.atMs || !arrives;
  const start = isHeld ? stuckAt * ease((atMs - sent.atMs) / 1000) : 0;
  const part = arrives ? clamp((atMs - resumesMs) / (arrives.atMs - resumesMs || 1), 0, 1) : 0;
  if (fate !== 'refused') return start + (1 - start) * part;
  if (part <= hitsAt) return start + ((1 - start) * part) / hitsAt;
  return 1 - (1 - reboundsTo) * ease((part - hitsAt) / (1 - hitsAt));
}
