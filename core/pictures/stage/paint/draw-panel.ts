import { formatCount } from '../../../text/count.ts';
import { type Box, textWidth } from '../../shapes/shape.ts';
import { rect } from '../../shapes/canvas.ts';
import { divide, stack } from './divide.ts';
import { drawHeading, drawPlate } from './draw-card.ts';
import { drawPart, partWeight } from './parts/table.ts';
import { isStanding } from './parts/value.ts';
import { isInline } from './plan-rows.ts';
import { roomsOf } from './rooms.ts';
import { baseline, centreOf, drawStatus, frameOf, inset, type Scene, writeFitting } from './scene.ts';
import type { PanelBox, StagePart, Status } from '../stage.ts';
import { type Instant, valueAt } from '../track.ts';

/** A part with less room than this for each unit of its weight is left out. */
const leastUnit = 22;

export function drawPanel(scene: Scene, panel: PanelBox): void {
  const frame = frameOf(scene, panel.id);
  drawPlate(scene, panel, frame, false);
  const isHarmed = panel.parts.some((part) => part.is === 'value' && valueAt(part.value, scene.now)?.tone === 'harm');
  if (isHarmed) rect(scene, 'ground harm', inset(frame, 0.75), 10);
  if (scene.plan.isAcross) drawColumn(scene, panel, frame);
  else drawRow(scene, panel, frame);
}

/** The parts are stacked. The status stands beside the name if it always fits there, and otherwise at the foot. */
function drawColumn(scene: Scene, panel: PanelBox, frame: Box): void {
  const { sizes, lane } = scene.plan;
  const { head, body, foot } = roomsOf(scene, panel);
  const beside = head.width - textWidth(panel.name, sizes.name, true) - 6;
  const isInHead = panel.status.every(
    ([, , own]) => !own || (own.isAiling && beside > 60) || textWidth(own.text, sizes.text) <= beside,
  );
  const status = valueAt(panel.status, scene.now);
  drawHeading(scene, panel);
  if (status && isInHead)
    drawStatus(scene, status, [head.x + head.width - 2, centreOf(head)[1] + 2, 'end'], beside, sizes.text);
  else if (status) drawStatus(scene, status, [...centreOf(foot), 'middle'], foot.width, sizes.text);
  scene.door = [frame.x, centreOf(frame)[1] - (scene.stage.boxes.some(({ kind }) => kind === 'crowd') ? 0 : lane)];
  const isSideBySide = panel.parts[0]?.is === 'outcomes' || (body.height < 60 && panel.parts[0]?.is === 'countdown');
  const rooms = (isSideBySide ? divide : stack)(
    { ...body, height: body.height + (isInHead ? foot.height - 6 : 0) },
    panel.parts.map(partWeight),
    4,
  );
  for (const [index, part] of panel.parts.entries()) drawPart(scene, part, rooms[index]!);
}

function drawRow(scene: Scene, panel: PanelBox, frame: Box): void {
  const { sizes } = scene.plan;
  const { headY, nameWidth, headed, placed } = arrange(scene, panel);
  scene.door = [centreOf(frame)[0], frame.y + frame.height];
  const [left, right] = [frame.x + sizes.padding, frame.x + frame.width - sizes.padding];
  const lettering = { look: 'strong ink', size: sizes.name, width: nameWidth };
  writeFitting(scene, [panel.name], [left, baseline(headY, sizes.name)], lettering);
  const status = headed ? statusOfCount(headed, scene.now) : valueAt(panel.status, scene.now);
  if (status)
    drawStatus(scene, status, [right, headY, 'end'], statusWidth(scene, panel, placed, nameWidth), sizes.text);
  for (const { part, room } of placed) drawPart(scene, part, room);
}

type CountPart = StagePart & { is: 'count' };

interface Arrangement {
  headY: number;
  nameWidth: number;
  /** A count that stands in the heading, in place of a status. */
  headed?: CountPart;
  placed: { part: StagePart; room: Box }[];
}

function arrange(scene: Scene, panel: PanelBox): Arrangement {
  const frame = frameOf(scene, panel.id);
  const { sizes, width } = scene.plan;
  const body = inset(frame, sizes.padding, 0);
  const nameWidth = Math.min(body.width, textWidth(panel.name, sizes.name, true));
  const hasStatus = panel.status.some(([, , status]) => status !== null);
  const counts = panel.parts.filter((part) => part.is === 'count');
  const headed =
    hasStatus || counts.length === panel.parts.length
      ? undefined
      : (counts.find(({ tone }) => tone === 'harm') ?? counts.at(-1));
  const parts = panel.parts.filter((part) => part !== headed);
  if (parts.some(isStanding) && frame.width > 440)
    return { headY: frame.y + sizes.head / 2 + 1, nameWidth, placed: place(parts, inset(body, 0, 5)) };
  if (!isInline(panel, scene.stage.boxes.filter(({ tier }) => tier === panel.tier).length, width)) {
    const room = { ...body, y: body.y + sizes.head, height: body.height - sizes.head - sizes.padding + 3 };
    return { headY: frame.y + sizes.head / 2 + 1, nameWidth, headed, placed: place(parts, room) };
  }
  const after = hasStatus || headed ? (body.width - nameWidth) * 0.4 : 0;
  const room = {
    x: body.x + nameWidth + 14,
    y: body.y + 3,
    width: body.width - nameWidth - 14 - after,
    height: body.height - 6,
  };
  return { headY: body.y + body.height / 2, nameWidth, headed, placed: place(parts, room) };
}

function place(parts: readonly StagePart[], room: Box): Arrangement['placed'] {
  let free = room.width;
  const shown = parts.filter((part, index) => (free -= partWeight(part) * leastUnit) >= 0 || index === 0);
  const weights = shown.every((part) => part.is === 'count')
    ? shown.map(({ label }) => label.length + 4)
    : shown.map(partWeight);
  return divide(room, weights, 12).map((box, index) => ({ part: shown[index]!, room: box }));
}

/** The status has the rest of the heading's row. */
function statusWidth(scene: Scene, panel: PanelBox, placed: Arrangement['placed'], nameWidth: number): number {
  const { x, y, width } = frameOf(scene, panel.id);
  const { padding, head } = scene.plan.sizes;
  const beside = placed.filter(({ room }) => room.y < y + head).map(({ room }) => room.x + room.width);
  return x + width - padding - 2 - Math.max(x + padding + nameWidth, ...beside);
}

function statusOfCount({ label, tone, count }: CountPart, now: Instant): Status {
  const value = valueAt(count, now) ?? 0;
  return { text: `${formatCount(value)} ${label}`, tone: value > 0 ? tone : 'done' };
}
